package io.ringkv.node.core.gossip;

/**
 * An in-flight check of one peer, first direct and then through other nodes (helpers). It counts the helpers' replies,
 * and {@link Gossip} draws the conclusion.
 */
final class GossipQuestion {
    final String target;
    long deadline;
    private int asked;
    private int denied;

    GossipQuestion(String target, long deadline) {
        this.target = target;
        this.deadline = deadline;
    }

    void askedOthers(int helpers, long newDeadline) {
        asked = helpers;
        deadline = newDeadline;
    }

    boolean isIndirect() {
        return asked > 0;
    }

    void denied() {
        denied++;
    }

    /**
     * Whether at least one helper replied that it cannot reach the peer either. Without any reply, this node itself may
     * be partitioned.
     */
    boolean isDenied() {
        return denied > 0;
    }

    boolean isDeniedByAll() {
        return denied == asked;
    }
}
