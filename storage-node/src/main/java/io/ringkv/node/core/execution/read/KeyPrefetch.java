package io.ringkv.node.core.execution.read;

import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;

import java.util.Arrays;

/**
 * Loads what the requests on several keys will need into the CPU cache. Served one by one, each key has several cache misses, which
 * are half the cost of a GET. In the short loops here no read depends on the one before, so the misses overlap.
 */
public final class KeyPrefetch {
    public enum Use {
        READ,

        /** The reply waits in another slot. */
        WRITE,
        WRITE_AND_REPLY,
        DELETE
    }

    private static final int KEYS_MAX = Rows.PREFETCHED_KEYS_MAX;

    private final RoleTable roles;
    private final Rows rows;
    private final AccessTimes accessTimes;
    private final PrimaryRole[] keyRoles = new PrimaryRole[KEYS_MAX];
    private final Use[] uses = new Use[KEYS_MAX];
    private final Key[] keys = new Key[KEYS_MAX];

    private int count;

    /** Keeps the JIT compiler from eliminating the reads. */
    @SuppressWarnings("UnusedVariable")
    private long sink;

    public KeyPrefetch(LocalSlots storage) {
        this(storage.roles(), storage.rows(), storage.accessTimes());
    }

    public KeyPrefetch(RoleTable roles, Rows rows, AccessTimes accessTimes) {
        this.accessTimes = accessTimes;
        this.roles = roles;
        this.rows = rows;
    }

    /** Ignores the keys beyond {@link #KEYS_MAX}. */
    public void add(Key key, Use use) {
        boolean isRepeated = count > 0 && keys[count - 1].hash() == key.hash();
        if (count < KEYS_MAX && !isRepeated) {
            uses[count] = use;
            keys[count++] = key;
        }
    }

    public void run() {
        dropKeysOfOthers();
        long read = 0;
        for (int i = 0; i < count; i++) {
            read += keyRoles[i].prefetch() + accessTimes.prefetch(keys[i]);
        }
        boolean mayAddKeys = rows.prefetch(keys, count) > 0;
        for (int i = 0; i < count; i++) {
            read += uses[i] == Use.READ
                    ? 0
                    : keyRoles[i].slot().prefetch(mayAddKeys || uses[i] == Use.DELETE);
            read += uses[i] == Use.WRITE_AND_REPLY ? keyRoles[i].prefetchForCommit() : 0;
        }
        sink += read;
        Arrays.fill(keys, 0, count, null);
        Arrays.fill(keyRoles, 0, count, null);
        count = 0;
    }

    private void dropKeysOfOthers() {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            PrimaryRole role = roles.of(keys[i].slot());
            if (role != null) {
                keyRoles[kept] = role;
                uses[kept] = uses[i];
                keys[kept++] = keys[i];
            }
        }
        Arrays.fill(keys, kept, count, null);
        count = kept;
    }
}
