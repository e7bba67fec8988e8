package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.Reply;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Collects the replies to the parts of one command. */
final class PartReplies {
    private final OperationReplies replies;
    private final Reply[] received;
    private final Consumer<List<Reply>> onAll;
    private int awaited;

    PartReplies(int parts, OperationReplies replies, Consumer<List<Reply>> onAll) {
        this.replies = replies;
        this.received = new Reply[parts];
        this.onAll = onAll;
        this.awaited = parts;
    }

    OperationReplies.OfPart receiver(int part) {
        return reply -> add(part, reply);
    }

    void add(int part, Reply reply) {
        received[part] = reply;
        replies.hold(reply);
        if (--awaited == 0) {
            for (Reply each : received) {
                replies.release(each);
            }
            onAll.accept(Arrays.asList(received));
        }
    }
}
