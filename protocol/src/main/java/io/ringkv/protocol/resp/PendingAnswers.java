package io.ringkv.protocol.resp;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.Reply;

import java.util.ArrayDeque;
import java.util.Deque;

/** The commands of a connection that are not answered yet, in their order, and the memory that the large ones hold. */
final class PendingAnswers {
    private static final class Pending {
        final Answer answer;

        /** The version that the client had chosen when it sent the command. */
        final boolean resp3;

        long bytes;

        Pending(Answer answer, boolean resp3) {
            this.answer = answer;
            this.resp3 = resp3;
        }
    }

    private final RespClient client;
    private final RespWriter writer = new RespWriter();
    private final Deque<Pending> pending = new ArrayDeque<>();
    private long bytes;

    PendingAnswers(RespClient client) {
        this.client = client;
    }

    void add(Answer answer) {
        pending.add(new Pending(answer, client.resp3()));
    }

    long heldBytes() {
        return bytes;
    }

    /** Counts memory until the command that was added last is answered. */
    void newestHolds(long more) {
        pending.getLast().bytes += more;
        bytes += more;
    }

    /** Counts memory until the command whose replies are arriving is answered. */
    void oldestHolds(long more) {
        pending.getFirst().bytes += more;
        bytes += more;
    }

    /** Passes a reply to the oldest command. Returns whether that has freed memory. */
    boolean write(Reply reply, ByteBuf out) {
        Pending next = pending.peek();
        if (next == null) {
            // The server closes the connection for a reason of its own, such as its connection
            // limit.
            writer.to(out, client.resp3()).error(Answers.error(reply));
            return false;
        }
        if (!next.answer.write(reply, writer.to(out, next.resp3))) {
            return false;
        }
        pending.remove();
        bytes -= next.bytes;
        return next.bytes > 0;
    }
}
