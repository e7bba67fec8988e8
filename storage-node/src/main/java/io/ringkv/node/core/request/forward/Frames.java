package io.ringkv.node.core.request.forward;

import static io.ringkv.node.core.request.retry.BinaryReplies.readField;
import static io.ringkv.node.core.request.retry.BinaryReplies.writeField;

import io.netty.buffer.ByteBuf;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;

/**
 * The binary format of forwarded requests and their replies. A Redis command and its reply stay in RESP.
 *
 * <pre>
 *   request: kind 1 | database 1 | timeout ms 4 | [{@link Attempt} 41] | CALL: command in RESP; GET: key; PUT: key, value
 *   reply:   id 8 | see {@link BinaryReplies}
 * </pre>
 *
 * Every field without a width is a length of four bytes and that many bytes. The requests of a frame have consecutive ids.
 */
final class Frames {
    /** A frame is sent before the end of the turn once it has this size. Larger requests are sent in the text protocol. */
    static final int BYTES_MAX = 64 << 10;

    /** The mode of a frame whose sender's node has promised no later epoch than that of the frame. */
    static final String CONFIRMS = "confirm";

    static final byte GET = 0;
    static final byte PUT = 1;
    static final byte CALL_RESP2 = 2;
    static final byte CALL_RESP3 = 3;

    // Flags in the kind
    static final byte WANTS_LAST_COMMIT = 4;
    static final byte HAS_ATTEMPT = 8;
    static final byte IS_PER_PRIMARY = 16;

    private Frames() {}

    /** Whether the format can express the request. The sender sets the timeout, the epoch and {@code --forwarded} anyway. */
    static boolean fits(Request request) {
        return (request.verb() == Verb.GET
                        || request.verb() == Verb.PUT
                        || request.verb() == Verb.CALL)
                && request.valueBytes() < BYTES_MAX
                && RoutingOptions.areAllOf(request);
    }

    static void writeRequest(Request request, Forwarded forwarded, ByteBuf out) {
        Invocation command = request.invocation();
        byte callKind = request.longOption(Option.RESP, 2) == 3 ? CALL_RESP3 : CALL_RESP2;
        byte kind = command != null ? callKind : request.verb() == Verb.GET ? GET : PUT;
        Attempt attempt = forwarded.attempt();
        out.writeByte(kind
                | (request.has(Option.LAST_COMMIT) ? WANTS_LAST_COMMIT : 0)
                | (request.has(Option.PER_PRIMARY) ? IS_PER_PRIMARY : 0)
                | (attempt == null ? 0 : HAS_ATTEMPT));
        out.writeByte(request.database()).writeInt(forwarded.timeoutMs());
        if (attempt != null) {
            attempt.write(out);
        }
        if (command != null) {
            out.writeInt((int) RespArray.length(command.words()));
            RespArray.write(command.words(), out);
            return;
        }
        writeField(request.key(), out);
        if (request.verb() == Verb.PUT) {
            writeField(request.requiredValue(), out);
        }
    }

    /** Reads what follows the attempt. The request has no options, and its command is not looked up yet. */
    static Request readRequest(byte kind, ByteBuf in) {
        return switch (kind) {
            case GET -> Request.of(Verb.GET, readField(in), null);
            case PUT -> Request.of(Verb.PUT, readField(in), readField(in));
            case CALL_RESP2, CALL_RESP3 ->
                Request.builder(Verb.CALL).value(readField(in)).build();
            default ->
                throw new IllegalArgumentException(
                        "a forwarded request has the unknown kind " + kind);
        };
    }
}
