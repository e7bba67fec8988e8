package io.ringkv.node.core.transaction;

/**
 * How a batch or a commit group has ended.
 *
 * @param lastCommitted the intents up to this {@link Intent#number} are applied, and the others dropped
 * @param isFromEarlierTerm if so, the manager may have failed before it published the messages
 */
record BatchOutcome(int lastCommitted, boolean isFromEarlierTerm) {
    static final BatchOutcome ABORTED = new BatchOutcome(-1, false);
    static final BatchOutcome COMMITTED = new BatchOutcome(0, false);

    boolean commits() {
        return lastCommitted >= 0;
    }
}
