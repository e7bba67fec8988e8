package io.ringkv.node.core.transaction;

/** The second half of a batch, after its {@link Evaluation}. */
interface Commit {
    /** Whether the transactions that have a reply may take effect, whatever the manager does from now on. */
    boolean isDecided();

    /** Whether the replies are final. The transactions without one wait for another batch. */
    boolean canReply();

    boolean hasEnded();

    /** Whether {@link #advance} can go on at once. */
    boolean isReady();

    void advance(long now);
}
