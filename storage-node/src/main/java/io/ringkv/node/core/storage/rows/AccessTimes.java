package io.ringkv.node.core.storage.rows;

import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.command.KeyUsage;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * When each key was last read or written on this node, and with an LFU policy also how often. Keys are identified by
 * their hash alone, and keys in the same bucket share one entry. So the table has a fixed size, and an access costs one
 * array write. This node did not see the accesses while another node was a slot's primary, so all keys of a slot count as
 * accessed when this node became its primary.
 *
 * <p>An entry is a time in units of about a millisecond. With LFU, its low byte is Redis' logarithmic counter instead.
 */
public final class AccessTimes {
    /** A key with its value is seldom smaller, so most keys have a bucket of their own. */
    private static final int BYTES_PER_KEY = 128;

    /** Without eviction the table only serves {@code OBJECT IDLETIME}, and should leave the CPU cache to the rows. */
    private static final int MEMORY_BYTES_PER_BUCKET = 2_048;

    private static final int BUCKETS_MAX = 1 << 22;
    private static final int UNIT_SHIFT = 20;

    private static final int COUNTER_MAX = 255;

    /** A new key starts above those that have been idle, so that it is not evicted at once. */
    private static final int COUNTER_OF_NEW_KEY = 5;

    private static final int LOG_FACTOR = 10;

    /** The counter falls by one for each idle period of this length. */
    private static final long DECAY_MS = 60_000;

    private final NodeConfig config;
    private final long[] becamePrimaryAt = new long[SlotSet.SLOTS];
    private final SplittableRandom random = new SplittableRandom(0);
    private int[] entries;
    private boolean countsAccesses;

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetchSink;

    public AccessTimes(NodeConfig config) {
        this.config = config;
        entries = new int[bucketsFor(config.storeLimit())];
        countsAccesses = config.storeLimit().eviction().order() == Eviction.Order.LFU;
    }

    private int bucketsFor(StoreLimit limit) {
        Eviction.Order order = limit.eviction().order();
        boolean evictsByUse =
                limit.isLimited() && (order == Eviction.Order.LRU || order == Eviction.Order.LFU);
        long buckets = Math.max(
                config.bounds().memoryBytes() / MEMORY_BYTES_PER_BUCKET,
                evictsByUse ? limit.bytesMax() / BYTES_PER_KEY : 1);
        return (int) Long.highestOneBit(Math.min(buckets, BUCKETS_MAX));
    }

    /** Adapts the table to a new limit or policy. The times are kept, and the counters are reset. */
    public void use(StoreLimit limit) {
        int before = entries.length;
        if (bucketsFor(limit) > before) {
            entries = Arrays.copyOf(entries, bucketsFor(limit));
            for (int at = before; at < entries.length; at += before) {
                System.arraycopy(entries, 0, entries, at, before);
            }
        }
        boolean counts = limit.eviction().order() == Eviction.Order.LFU;
        for (int i = 0; counts != countsAccesses && i < entries.length; i++) {
            entries[i] = entries[i] == 0
                    ? 0
                    : entries[i] & ~COUNTER_MAX | (counts ? COUNTER_OF_NEW_KEY : 1);
        }
        countsAccesses = counts;
    }

    public void adopted(long now, View before, View view) {
        view.changedSince(before).forEach(slot -> {
            if (isOwn(view.assignment(slot)) && !isOwn(before.assignment(slot))) {
                becamePrimaryAt[slot] = now;
            }
        });
    }

    private boolean isOwn(@Nullable Assignment assignment) {
        return assignment != null
                && assignment.primary().equals(config.id())
                && assignment.primaryIncarnation() == config.incarnation();
    }

    /** Loads the key's entry into the CPU cache. The result is meaningless. */
    public int prefetch(Key key) {
        return entries[bucket(key)];
    }

    /** Loads the entries of these keys into the CPU cache. */
    public void prefetch(Key[] keys) {
        int read = 0;
        for (Key key : keys) {
            read += prefetch(key);
        }
        prefetchSink += read;
    }

    public void recordAccess(long now, Key key) {
        int time = (int) (now >> UNIT_SHIFT);
        int bucket = bucket(key);
        // 0 is reserved for a bucket that was never used.
        entries[bucket] = countsAccesses
                ? time & ~COUNTER_MAX | counterAfterAccess(now, entries[bucket])
                : time | 1;
    }

    private int counterAfterAccess(long now, int entry) {
        int counter = entry == 0 ? 0 : decayed(now, entry & COUNTER_MAX, timeOf(now, entry));
        if (counter < COUNTER_OF_NEW_KEY) {
            return COUNTER_OF_NEW_KEY;
        }
        boolean rises = random.nextInt((counter - COUNTER_OF_NEW_KEY) * LOG_FACTOR + 1) == 0;
        return rises ? Math.min(counter + 1, COUNTER_MAX) : counter;
    }

    private static int decayed(long now, int counter, long accessTime) {
        return (int) Math.max(0, counter - millisSince(now, accessTime) / DECAY_MS);
    }

    private long timeOf(long now, int entry) {
        long current = now >> UNIT_SHIFT | 1;
        return current
                - Integer.toUnsignedLong(
                        (int) current - (countsAccesses ? entry & ~COUNTER_MAX : entry));
    }

    /** Returns the time of the last access, in internal units that are only good for comparisons. */
    public long of(long now, Key key) {
        int entry = entries[bucket(key)];
        long since = becamePrimaryAt[key.slot()] >> UNIT_SHIFT;
        return entry == 0 ? since : Math.max(since, timeOf(now, entry));
    }

    /** Returns the key's counter, from 0 to 255; -1 unless the policy is LFU. */
    public int frequency(long now, Key key) {
        int entry = entries[bucket(key)];
        return countsAccesses
                ? decayed(now, entry == 0 ? COUNTER_OF_NEW_KEY : entry & COUNTER_MAX, of(now, key))
                : -1;
    }

    public KeyUsage usageOf(long now, Key key) {
        return new KeyUsage(millisSince(now, of(now, key)), frequency(now, key));
    }

    /** Returns how long ago a time of {@link #of} was. */
    public static long millisSince(long now, long time) {
        return Math.max(0, now - (time << UNIT_SHIFT)) / 1_000_000;
    }

    private int bucket(Key key) {
        return (int) key.hash() & entries.length - 1;
    }
}
