package io.ringkv.node.core.execution.read;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;

import java.util.Arrays;
import java.util.Objects;

/**
 * Loads what the requests on several keys will need into the CPU cache. Served one by one, each key has several cache misses, which
 * are half the cost of a GET. In the short loops here no read depends on the one before, so the misses overlap.
 */
public final class KeyPrefetch {
    public enum Use {
        READ,

        /** The reply waits in another slot. */
        WRITE,
        WRITE_AND_REPLY
    }

    private static final int KEYS_MAX = Operation.HASHED_KEYS_MAX;

    private final RoleTable roles;
    private final Rows rows;
    private final int[] slots = new int[KEYS_MAX];
    private final Use[] uses = new Use[KEYS_MAX];
    private final Key[] keys = new Key[KEYS_MAX];
    private final byte[][] uncached = new byte[KEYS_MAX][];
    private int count;

    /** Keeps the JIT compiler from eliminating the reads. */
    @SuppressWarnings("UnusedVariable")
    private long sink;

    public KeyPrefetch(RoleTable roles, Rows rows) {
        this.roles = roles;
        this.rows = rows;
    }

    /** Ignores the keys of other primaries, and those beyond {@link #KEYS_MAX}. */
    public void add(Key key, Use use) {
        boolean isRepeated = count > 0 && keys[count - 1].hash() == key.hash();
        if (count < KEYS_MAX && !isRepeated && roles.of(key.slot()) != null) {
            uses[count] = use;
            keys[count++] = key;
        }
    }

    public void run() {
        long read = 0;
        for (int i = 0; i < count; i++) {
            read += roleOf(i).prefetch() + rows.prefetchBucket(keys[i]);
        }
        int missed = 0;
        for (int i = 0; i < count; i++) {
            read += switch (uses[i]) {
                case READ -> 0;
                case WRITE -> roleOf(i).slot().prefetch();
                case WRITE_AND_REPLY -> roleOf(i).prefetchForWrite();
            };
            if (!rows.prefetchRow(keys[i])) {
                slots[missed] = keys[i].slot();
                uncached[missed++] = keys[i].bytes();
            }
        }
        if (missed > 1) {
            rows.prefetchStored(slots, uncached, missed);
        }
        sink += read;
        Arrays.fill(keys, 0, count, null);
        Arrays.fill(uncached, 0, missed, null);
        count = 0;
    }

    private PrimaryRole roleOf(int index) {
        return Objects.requireNonNull(roles.of(keys[index].slot()));
    }
}
