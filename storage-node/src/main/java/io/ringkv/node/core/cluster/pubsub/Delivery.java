package io.ringkv.node.core.cluster.pubsub;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import java.util.function.Consumer;

/** Waits until all streams that got a message or a change of subscriptions have it acknowledged. */
final class Delivery {
    private static final Reply LOST = Reply.error(
            ErrorCode.TIMEOUT,
            "a node of the cluster did not confirm this in time; see: kv status");

    private final boolean isOfSubscription;
    private final Consumer<Reply> onDone;

    /** The creator holds one count until it has added all streams. */
    private int missing = 1;

    private boolean isLost;

    Delivery(boolean isOfSubscription, Consumer<Reply> onDone) {
        this.isOfSubscription = isOfSubscription;
        this.onDone = onDone;
    }

    /** Whether a new stream can take the place of one that has ended, because it starts with all subscriptions. */
    boolean isOfSubscription() {
        return isOfSubscription;
    }

    void expect() {
        missing++;
    }

    /** @param isConfirmed whether the node has acknowledged, or is dead and so needs nothing */
    void done(boolean isConfirmed) {
        isLost |= !isConfirmed;
        if (--missing == 0) {
            onDone.accept(isLost ? LOST : Reply.ok());
        }
    }
}
