package io.ringkv.redis.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Reply handlers that many commands share, and the translation of the cluster's errors into those of Redis. */
public final class ReplyHandlers {
    public static final ReplyHandler OK = single((reply, out) -> out.ok());

    /** Writes the reply's block as a bulk string, or nil. */
    public static final ReplyHandler VALUE = single((reply, out) -> out.bulkOrNil(reply.block()));

    /** Passes on a reply that the primary has encoded in RESP. */
    public static final ReplyHandler RAW = single((reply, out) -> {
        byte[] encoded = Objects.requireNonNullElse(reply.block(), new byte[0]);
        out.raw(encoded, 0, encoded.length);
    });

    private ReplyHandlers() {}

    /** Returns a handler for a command with one request. The writer is not called for an error. */
    public static ReplyHandler single(BiConsumer<Reply, RespWriter> writer) {
        return (reply, out) -> {
            if (reply.isError()) {
                out.error(error(reply));
            } else {
                writer.accept(reply, out);
            }
            return true;
        };
    }

    /** Returns a handler that writes a field of the reply as an integer. */
    public static ReplyHandler integer(String field) {
        return single((reply, out) -> out.integer(reply.longField(field, 0)));
    }

    /** Returns a handler for a command without a request. It ignores the placeholder that keeps its position in the pipeline. */
    static ReplyHandler local(Consumer<RespWriter> writer) {
        return (placeholder, out) -> {
            writer.accept(out);
            return true;
        };
    }

    /** Returns a handler that also runs an action when the reply has been written. */
    static ReplyHandler andThen(ReplyHandler handler, Runnable action) {
        return (reply, out) -> {
            boolean written = handler.accept(reply, out);
            if (written) {
                action.run();
            }
            return written;
        };
    }

    /** Translates an error. Clients retry after TRYAGAIN and CLUSTERDOWN, so these two promise that nothing was applied. */
    public static String error(Reply reply) {
        if (reply.isError(ErrorCode.DISK_FULL)) {
            return RespException.OUT_OF_MEMORY;
        }
        if (reply.isError(ErrorCode.CROSS_SLOT)) {
            return "CROSSSLOT " + reply.text();
        }
        if (reply.isError(ErrorCode.WRONG_TYPE)) {
            return RespException.wrongType().error();
        }
        if (reply.isError(ErrorCode.NO_SCRIPT)) {
            return "NOSCRIPT No matching script. Please use EVAL.";
        }
        if (reply.isError(ErrorCode.NOT_LOGGED_IN)) {
            return "WRONGPASS invalid username-password pair or user is disabled.";
        }
        // A client that runs a session of its own gets errors that a server's session has
        // translated already.
        if (reply.isError(ErrorCode.COMMAND_FAILED)
                || reply.text().startsWith("CLUSTERDOWN ")
                || reply.text().startsWith("TRYAGAIN ")
                || reply.text().startsWith("UNKNOWN ")) {
            return reply.text();
        }
        if ("coordinator".equals(reply.field("role"))) {
            // Not TRYAGAIN: a retry on this connection cannot help.
            String node = reply.field("addr");
            return "ERR this is a coordinator, which holds no data; "
                    + (node == null
                            ? "connect to a storage node, but none is up at the moment"
                            : "connect to any storage node, such as " + node);
        }
        String primary = reply.field("cluster-addr");
        if (primary != null && reply.isError(ErrorCode.NOT_PRIMARY)) {
            return "MOVED " + reply.field("slot") + " " + primary;
        }
        return switch (Objects.requireNonNullElse(reply.errorClass(), ErrorClass.UNKNOWN)) {
            case RETRY ->
                (reply.isError(ErrorCode.UNAVAILABLE) ? "CLUSTERDOWN " : "TRYAGAIN ")
                        + reply.text();
            case REDIRECT, BUSY -> "TRYAGAIN " + reply.text();
            case UNKNOWN ->
                reply.field("missing") != null
                        ? "UNKNOWN " + reply.text()
                        : "UNKNOWN the command may have been executed; read its keys before you retry it";
            case FATAL -> "ERR " + reply.text();
            case AUTH -> "NOPERM " + reply.text();
        };
    }

    /** Returns the reply that {@link #RAW} passes on, in the protocol version of the request. */
    public static Reply encode(Request request, Consumer<RespWriter> writer) {
        ByteBuf bytes = Unpooled.buffer();
        writer.accept(new RespWriter().to(bytes, request.longOption(Option.RESP, 2) == 3));
        return Reply.ok().withBlock(ByteBufUtil.getBytes(bytes));
    }

    /** Returns the error of a command whose other parts may have been applied. */
    public static String partlyApplied(String error) {
        return "UNKNOWN the command may have been applied to some of its keys, and was refused for others ("
                + error.split(" ", 2)[0] + "); read its keys before you retry it";
    }
}
