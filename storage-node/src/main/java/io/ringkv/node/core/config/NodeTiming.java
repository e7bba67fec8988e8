package io.ringkv.node.core.config;

/**
 * All timeouts and intervals of a node, in nanoseconds.
 *
 * @param leaseNanos duration of a read lease; equal on all nodes
 * @param housekeeping intervals of background maintenance
 * @param gossip gossip interval and fanout
 */
public record NodeTiming(
        long heartbeatNanos,
        long requestTimeoutNanos,
        long reconnectNanos,
        long peerSilenceNanos,
        long levelOneConfirmationAgeNanos,
        long syncIntervalNanos,
        long confirmResendNanos,
        long leaseNanos,
        Housekeeping housekeeping,
        GossipSettings gossip) {

    /**
     * Intervals of the background maintenance of stored data, in nanoseconds.
     *
     * @param sessionLifeNanos minimum time for which request ids are recognised after their session was issued
     * @param purgeIntervalNanos time in which all slots are searched for removable tombstones
     * @param scrubIntervalNanos time in which an idle primary compares all its slots with their replicas
     */
    public record Housekeeping(
            long sessionLifeNanos, long purgeIntervalNanos, long scrubIntervalNanos) {
        public static final Housekeeping DEFAULT =
                new Housekeeping(600_000_000_000L, 60_000_000_000L, 86_400_000_000_000L);

        public Housekeeping withScrubInterval(long nanos) {
            return new Housekeeping(sessionLifeNanos, purgeIntervalNanos, nanos);
        }
    }

    public static final NodeTiming DEFAULT = of(Housekeeping.DEFAULT, GossipSettings.DEFAULT);

    /** Uses the defaults for the limits that have no option. */
    public static NodeTiming of(Housekeeping housekeeping, GossipSettings gossip) {
        return new NodeTiming(
                500_000_000L,
                5_000_000_000L,
                100_000_000L,
                2_000_000_000L,
                1_000_000_000L,
                100_000_000L,
                300_000_000L,
                400_000_000L,
                housekeeping,
                gossip);
    }

    /** Returns a copy with another lease duration, which must be equal on all nodes of a simulated cluster. */
    public NodeTiming withLease(long nanos) {
        return new NodeTiming(
                heartbeatNanos,
                requestTimeoutNanos,
                reconnectNanos,
                peerSilenceNanos,
                levelOneConfirmationAgeNanos,
                syncIntervalNanos,
                confirmResendNanos,
                nanos,
                housekeeping,
                gossip);
    }
}
