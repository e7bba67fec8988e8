package io.ringkv.node.core.rows;

import io.ringkv.node.core.config.Eviction;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

/**
 * When each key was last read or written on this node, for LRU eviction, with a resolution of two milliseconds. Keys
 * are identified by their hash alone, and keys in the same bucket share one time. So the table has a fixed size, and an
 * access costs one array write. This node did not see the accesses while another node was a slot's primary, so all keys
 * of a slot count as accessed when this node became its primary.
 */
public final class AccessTimes {
    /** A key with its value is seldom smaller, so most keys have a bucket of their own. */
    private static final int BYTES_PER_KEY = 128;

    private static final int BUCKETS_MAX = 1 << 22;
    private static final int UNIT_SHIFT = 20;

    private final NodeConfig config;
    private final boolean usesLru;
    private final int[] times;
    private final long[] becamePrimaryAt = new long[SlotSet.SLOTS];

    public AccessTimes(NodeConfig config) {
        this.config = config;
        StoreLimit limit = config.storeLimit();
        usesLru = limit.eviction() == Eviction.ALLKEYS_LRU
                || limit.eviction() == Eviction.VOLATILE_LRU;
        long buckets = usesLru ? Math.min(limit.bytesMax() / BYTES_PER_KEY, BUCKETS_MAX) : 1;
        times = new int[(int) Long.highestOneBit(Math.max(1, buckets))];
    }

    public void adopted(long now, View before, View view) {
        if (usesLru) {
            view.changedSince(before).forEach(slot -> {
                if (isOwn(view.assignment(slot)) && !isOwn(before.assignment(slot))) {
                    becamePrimaryAt[slot] = now;
                }
            });
        }
    }

    private boolean isOwn(@Nullable Assignment assignment) {
        return assignment != null
                && assignment.primary().equals(config.id())
                && assignment.primaryIncarnation() == config.incarnation();
    }

    public void recordAccess(long now, Key key) {
        // 0 is reserved for a bucket that was never used.
        times[bucket(key)] = (int) (now >> UNIT_SHIFT) | 1;
    }

    /** Returns the time of the last access, in internal units that are only good for comparisons. */
    public long of(long now, int slot, Key key) {
        int time = times[bucket(key)];
        long current = now >> UNIT_SHIFT | 1;
        long since = becamePrimaryAt[slot] >> UNIT_SHIFT;
        return time == 0
                ? since
                : Math.max(since, current - Integer.toUnsignedLong((int) current - time));
    }

    /** Returns how long ago a time of {@link #of} was. */
    public static long millisSince(long now, long time) {
        return Math.max(0, now - (time << UNIT_SHIFT)) / 1_000_000;
    }

    public boolean usesLru() {
        return usesLru;
    }

    private int bucket(Key key) {
        return (int) key.hash() & times.length - 1;
    }
}
