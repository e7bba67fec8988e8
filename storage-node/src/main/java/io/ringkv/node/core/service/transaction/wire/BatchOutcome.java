package io.ringkv.node.core.service.transaction.wire;

/**
 * How a batch or a commit group has ended.
 *
 * @param lastCommitted the intents up to this {@link Intent#number} are applied, and the others dropped
 * @param isFromEarlierTerm if so, the manager may have failed before it published the messages
 */
public record BatchOutcome(int lastCommitted, boolean isFromEarlierTerm) {
    public static final BatchOutcome ABORTED = new BatchOutcome(-1, false);
    public static final BatchOutcome COMMITTED = new BatchOutcome(0, false);

    public boolean commits() {
        return lastCommitted >= 0;
    }
}
