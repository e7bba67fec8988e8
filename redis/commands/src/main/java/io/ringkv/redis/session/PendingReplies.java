package io.ringkv.redis.session;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The commands of a connection that have no reply yet, in order, and the memory that the large ones hold. */
final class PendingReplies {
    private static final int ERROR_CODE_BYTES_MAX = 32;

    private static final class Pending {
        final ReplyHandler handler;

        /** The protocol version at the time of the command. A later {@code HELLO} does not affect its reply. */
        final boolean resp3;

        /** Whether the client has turned the reply off with {@code CLIENT REPLY}. */
        final boolean silent;

        /** Null for a command that is rejected or queued, and for a request that the session adds. */
        @Nullable
        Args command;

        /** Set in place of the command. */
        @Nullable
        RunAction run;

        List<Args> queued = List.of();
        long bytes;
        boolean hasWritten;
        boolean failed;

        Pending(ReplyHandler handler, boolean resp3, boolean silent) {
            this.silent = silent;
            this.handler = handler;
            this.resp3 = resp3;
        }
    }

    private final ClientState client;
    private final RespWriter writer = new RespWriter();
    private final Deque<Pending> queue = new ArrayDeque<>();
    private long bytes;
    private @Nullable Args nextCommand;
    private List<Args> nextQueued = List.of();

    PendingReplies(ClientState client) {
        this.client = client;
    }

    /** Names the command whose reply the next handler writes. */
    void expect(Args command, List<Args> queued) {
        nextCommand = command;
        nextQueued = queued;
    }

    void add(ReplyHandler handler) {
        Pending added = new Pending(handler, client.resp3(), client.isSilent());
        added.command = nextCommand;
        added.queued = nextQueued;
        nextCommand = null;
        nextQueued = List.of();
        queue.add(added);
    }

    void add(RunAction run) {
        Pending added = new Pending(ReplyHandlers.RAW, client.resp3(), false);
        added.run = run;
        queue.add(added);
    }

    @Nullable
    RunAction oldestRun() {
        Pending oldest = queue.peek();
        return oldest == null ? null : oldest.run;
    }

    /** Replaces the oldest run with its commands. */
    void splitOldest(Function<DataRequest, ReplyHandler> handlers) {
        Pending whole = queue.remove();
        RunAction run = Objects.requireNonNull(whole.run);
        for (int i = run.parts().size() - 1; i >= 0; i--) {
            DataRequest request = run.requestOf(i);
            Pending alone = new Pending(handlers.apply(request), whole.resp3, false);
            alone.command = request.invocation();
            queue.addFirst(alone);
        }
    }

    void abandonOldest() {
        queue.stream()
                .filter(each -> each.command != null || each.run != null)
                .findFirst()
                .ifPresent(this::report);
    }

    private void report(Pending ended) {
        if (ended.command != null) {
            client.ended(ended.command, ended.queued, ended.failed);
        }
        if (ended.run != null) {
            client.ended(ended.run);
        }
    }

    int size() {
        return queue.size();
    }

    long heldBytes() {
        return bytes;
    }

    /** Counts memory until the command that was added last has its reply. */
    void chargeNewest(long more) {
        queue.getLast().bytes += more;
        bytes += more;
    }

    /** Passes a reply to the oldest command. Returns true if the command's own reply has been written. */
    boolean accept(Reply reply, ByteBuf out) {
        Pending oldest = queue.peek();
        if (oldest == null) {
            // The server is closing the connection for a reason of its own, such as the client
            // limit.
            writer.to(out, client.resp3()).error(ReplyHandlers.error(reply));
            return true;
        }
        int start = out.writerIndex();
        boolean isComplete = oldest.handler.accept(reply, writer.to(out, oldest.resp3));
        if (!oldest.hasWritten && out.writerIndex() > start) {
            oldest.hasWritten = true;
            oldest.failed = out.getByte(start) == '-';
            if (oldest.failed && isComplete) {
                client.server().countError(errorCode(out, start + 1));
            }
            if (!oldest.queued.isEmpty() && !isArray(out, start)) {
                oldest.queued = List.of();
            }
        }
        if (oldest.silent) {
            out.writerIndex(start);
        }
        if (!isComplete) {
            return false;
        }
        queue.remove();
        bytes -= oldest.bytes;
        report(oldest);
        return true;
    }

    /** A transaction that was not executed has an error or nil as its reply. */
    private static boolean isArray(ByteBuf out, int at) {
        return out.getByte(at) == '*' && out.getByte(at + 1) != '-';
    }

    /** Returns the first word of an error if that is a code, and otherwise ERR. */
    private static String errorCode(ByteBuf out, int from) {
        int length = Math.min(ERROR_CODE_BYTES_MAX, out.writerIndex() - from);
        int end = out.forEachByte(
                from,
                length,
                each -> each >= 'A' && each <= 'Z' || each >= '0' && each <= '9' || each == '_');
        return end > from && out.getByte(end) <= ' '
                ? out.toString(from, end - from, StandardCharsets.US_ASCII)
                : "ERR";
    }
}
