package io.ringkv.node.core.execution.read;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.model.HashedKeys;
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

    /** More keys would push the first ones out of the CPU cache again. */
    public static final int KEYS_MAX = 128;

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
    public void add(int slot, Key key, Use use) {
        if (count < KEYS_MAX && roles.of(slot) != null) {
            slots[count] = slot;
            uses[count] = use;
            keys[count++] = key;
        }
    }

    public void addAll(HashedKeys all, Use use) {
        for (int i = 0; i < all.size(); i++) {
            if (i == 0 || all.key(i).hash() != all.key(i - 1).hash()) {
                add(all.slot(i), all.key(i), use);
            }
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
                slots[missed] = slots[i];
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
        return Objects.requireNonNull(roles.of(slots[index]));
    }
}
