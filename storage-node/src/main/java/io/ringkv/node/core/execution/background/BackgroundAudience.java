package io.ringkv.node.core.execution.background;

import io.ringkv.model.message.KeyEvents;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.Message;

/** The audience of an operation that is evaluated on a background thread. Only the event loop may read subscriptions. */
record BackgroundAudience(KeyEvents keyEvents, Audience onLoop, Background.CoreAccess core)
        implements Audience {
    @Override
    public long receivers(Message message) {
        long[] count = {0};
        core.runOnLoop(() -> count[0] = onLoop.receivers(message));
        return count[0];
    }

    @Override
    public void runOnLoop(Runnable action) {
        core.runOnLoop(action);
    }

    @Override
    public Reply askNode(Request query) {
        return core.askNode(query);
    }
}
