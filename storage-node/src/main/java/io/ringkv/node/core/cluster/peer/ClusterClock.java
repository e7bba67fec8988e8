package io.ringkv.node.core.cluster.peer;

import io.ringkv.model.actor.WallClock;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The cluster's wall-clock time. It is the median of the nodes' clocks, so a single wrong clock does not move it. With
 * fewer than three nodes it is the earlier of this node's clock and the coordinator's. It decides when keys expire,
 * and how long the request ids of a session are kept.
 */
public final class ClusterClock {
    /** A day. Clocks that an operator maintains never differ that much. */
    private static final long MAX_SKEW_MILLIS = 86_400_000L;

    private static final int MEDIAN_CLOCKS_MIN = 3;

    private final WallClock localClock;
    /** Each other node's clock minus this process's monotonic clock, in milliseconds. */
    private final Map<String, Long> offsets = new TreeMap<>();

    /** The offsets in ascending order; null after a change. Every evaluation needs the median. */
    private long @Nullable [] sortedOffsets;

    private long coordinatorSampleMillis;
    private long coordinatorSampledAt;

    public ClusterClock(WallClock localClock) {
        this.localClock = localClock;
    }

    /** Returns this node's own clock, which other nodes use for their median. */
    public long localMillis() {
        return localClock.millis();
    }

    /** @param millis the coordinator's clock when it replied; 0 if the reply had none */
    public void onCoordinatorClock(long now, long millis) {
        if (millis > 0) {
            coordinatorSampleMillis = millis;
            coordinatorSampledAt = now;
        }
    }

    /** @param millis another node's clock when it replied; 0 if the reply had none */
    public void onNodeClock(long now, String node, long millis) {
        if (millis > 0) {
            offsets.put(node, millis - now / 1_000_000);
            sortedOffsets = null;
        }
    }

    /** Forgets the clocks of former members. */
    public void retainMembers(Predicate<String> isMember) {
        offsets.keySet().removeIf(isMember.negate());
        sortedOffsets = null;
    }

    /** Whether a timestamp is so far ahead of all known clocks that no process of the cluster can have generated it. */
    public boolean isFarAhead(long now, long millis) {
        return millis > localClock.millis() + MAX_SKEW_MILLIS
                && millis > coordinatorMillis(now) + MAX_SKEW_MILLIS
                && millis > millis(now) + MAX_SKEW_MILLIS;
    }

    /** Returns the agreed time, in milliseconds since 1970. */
    public long millis(long now) {
        if (offsets.size() + 1 >= MEDIAN_CLOCKS_MIN) {
            return median(now);
        }
        return coordinatorSampleMillis == 0
                ? localClock.millis()
                : Math.min(localClock.millis(), coordinatorMillis(now));
    }

    /**
     * Returns the agreed time, but never a time ahead of the coordinator's clock. It is used for the session floor (the
     * time before which request ids are forgotten), which never falls and so must not rise too early. Returns 0 until a
     * coordinator has replied.
     */
    public long millisForSessionFloor(long now) {
        return coordinatorSampleMillis == 0 ? 0 : Math.min(millis(now), coordinatorMillis(now));
    }

    /** Returns the creation time for a session of this node. No session floor is near it, even if this node's clock is behind. */
    public long millisForSession(long now) {
        return Math.max(millis(now), coordinatorMillis(now));
    }

    private long coordinatorMillis(long now) {
        return coordinatorSampleMillis == 0
                ? 0
                : coordinatorSampleMillis + (now - coordinatorSampledAt) / 1_000_000;
    }

    /** Returns the median; of an even number of clocks, the earlier of the middle two. */
    private long median(long now) {
        if (sortedOffsets == null) {
            sortedOffsets = offsets.values().stream()
                    .mapToLong(Long::longValue)
                    .sorted()
                    .toArray();
        }
        int middle = sortedOffsets.length / 2;
        long earliest = sortedOffsets[middle - 1] + now / 1_000_000;
        long latest = sortedOffsets[middle] + now / 1_000_000;
        return Math.max(earliest, Math.min(latest, localClock.millis()));
    }
}
