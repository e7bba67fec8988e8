package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.message.KeyEvents;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.Message;
import io.ringkv.script.StoppedException;

/** The clients of the cluster, as an operation sees them: above all, who listens to its messages. */
public interface Audience {
    /** Returns the keyspace notifications to publish; none while nobody could receive them. */
    KeyEvents keyEvents();

    long receivers(Message message);

    /** Returns at most how many bytes {@link #receivers} compares. */
    default long matchCost(Message message) {
        return 0;
    }

    /** Runs an action on the event loop, and waits for it. */
    default void runOnLoop(Runnable action) {
        action.run();
    }

    /** Returns the node's reply to a query. On the event loop, it stops the operation, which then runs in the background. */
    default Reply askNode(Request query) {
        throw new StoppedException();
    }
}
