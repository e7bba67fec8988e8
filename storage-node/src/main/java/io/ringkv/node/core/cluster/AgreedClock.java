package io.ringkv.node.core.cluster;

import io.ringkv.protocol.actor.WallClock;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The cluster's wall-clock time. It is the median of the nodes' clocks, so a single wrong clock does not move it. With
 * fewer than three nodes it is the earlier of this node's clock and the coordinator's. Stored and read data do not
 * depend on it. It only decides whether the request ids of a session are still remembered.
 */
public final class AgreedClock {
    /** A day. Clocks that an operator maintains never differ that much. */
    private static final long FAR_MILLIS = 86_400_000L;

    private static final int CLOCKS_ENOUGH = 3;

    private final WallClock own;
    /** Each other node's clock minus this process's monotonic clock, in milliseconds. */
    private final Map<String, Long> ahead = new TreeMap<>();

    private long heardMillis;
    private long heardAt;

    public AgreedClock(WallClock own) {
        this.own = own;
    }

    /** Returns this node's own clock, which other nodes use for their median. */
    public long ownMillis() {
        return own.millis();
    }

    /** @param millis the coordinator's clock when it replied; 0 if the reply had none */
    public void heard(long now, long millis) {
        if (millis > 0) {
            heardMillis = millis;
            heardAt = now;
        }
    }

    /** @param millis another node's clock when it replied; 0 if the reply had none */
    public void heardNode(long now, String node, long millis) {
        if (millis > 0) {
            ahead.put(node, millis - now / 1_000_000);
        }
    }

    /** Forgets the clocks of former members. */
    public void keep(Predicate<String> isMember) {
        ahead.keySet().removeIf(isMember.negate());
    }

    /** Whether a timestamp is so far ahead of all known clocks that no process of the cluster can have generated it. */
    public boolean isFarAhead(long now, long millis) {
        // This runs for each write, so the costly median comes last.
        return millis > own.millis() + FAR_MILLIS
                && millis > coordinatorMillis(now) + FAR_MILLIS
                && millis > millis(now) + FAR_MILLIS;
    }

    /** Returns the agreed time, in milliseconds since 1970. */
    public long millis(long now) {
        if (ahead.size() + 1 >= CLOCKS_ENOUGH) {
            return median(now);
        }
        return heardMillis == 0 ? own.millis() : Math.min(own.millis(), coordinatorMillis(now));
    }

    /**
     * Returns the agreed time, but never a time ahead of the coordinator's clock. It is used for the session floor (the
     * time before which request ids are forgotten), which never falls and so must not rise too early. Returns 0 until a
     * coordinator has replied.
     */
    public long floorMillis(long now) {
        return heardMillis == 0 ? 0 : Math.min(millis(now), coordinatorMillis(now));
    }

    private long coordinatorMillis(long now) {
        return heardMillis == 0 ? 0 : heardMillis + (now - heardAt) / 1_000_000;
    }

    /** Returns the median; of an even number of clocks, the earlier of the middle two. */
    private long median(long now) {
        long[] clocks = new long[ahead.size() + 1];
        int i = 0;
        for (long offset : ahead.values()) {
            clocks[i++] = offset + now / 1_000_000;
        }
        clocks[i] = own.millis();
        Arrays.sort(clocks);
        return clocks[(clocks.length - 1) / 2];
    }
}
