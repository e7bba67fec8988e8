package io.ringkv.node.core.cluster.gossip;

/**
 * An in-flight check of one peer, first direct and then through other nodes (helpers). It counts the helpers' replies,
 * and {@link Gossip} draws the conclusion.
 */
final class LivenessCheck {
    final String target;
    long deadline;
    private int helpersAsked;
    private int failedProbes;

    LivenessCheck(String target, long deadline) {
        this.target = target;
        this.deadline = deadline;
    }

    void startIndirect(int helpers, long newDeadline) {
        helpersAsked = helpers;
        deadline = newDeadline;
    }

    boolean isIndirect() {
        return helpersAsked > 0;
    }

    void failedProbes() {
        failedProbes++;
    }

    /**
     * Whether at least one helper replied that it cannot reach the peer either. Without any reply, this node itself may
     * be partitioned.
     */
    boolean anyProbeFailed() {
        return failedProbes > 0;
    }

    boolean allProbesFailed() {
        return failedProbes == helpersAsked;
    }
}
