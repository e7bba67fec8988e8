package io.ringkv.node.core.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;

/**
 * The binary format of forwarded requests and their replies. A Redis command and its reply stay in RESP.
 *
 * <pre>
 *   request: kind 1 | database 1 | timeout ms 4 | CALL: command in RESP; GET: key; PUT: key, value
 *   reply:   id 8 | flags 1 | [version 16] | [last commit 16] | [acks] | [block]; with the flag TEXT, only a reply of the text protocol
 * </pre>
 *
 * Every field without a width is a length of four bytes and that many bytes. The requests of a frame have consecutive ids.
 */
final class Frames {
    /** A frame is sent before the end of the turn once it has this size. Larger requests are sent in the text protocol. */
    static final int BYTES_MAX = 64 << 10;

    static final byte GET = 0;
    static final byte PUT = 1;
    static final byte CALL_RESP2 = 2;
    static final byte CALL_RESP3 = 3;

    /** A flag in the kind. */
    static final byte WANTS_LAST_COMMIT = 4;

    private static final String LAST_COMMIT = Option.LAST_COMMIT.wireName();

    private static final int TEXT = 1;
    private static final int VALUE = 2;
    private static final int HAS_VERSION = 4;
    private static final int HAS_ACKS = 8;
    private static final int HAS_BLOCK = 16;
    private static final int HAS_LAST_COMMIT = 32;

    private static final Limits UNLIMITED = Limits.DEFAULT.withValueBytesMax(1 << 30);

    private Frames() {}

    /** Whether the format can express the request. The sender sets the timeout, the epoch and {@code --forwarded} anyway. */
    static boolean fits(Request request) {
        return (request.verb() == Verb.GET
                        || request.verb() == Verb.PUT
                        || request.verb() == Verb.CALL)
                && request.valueBytes() < BYTES_MAX
                && RoutingOptions.areAllOf(request);
    }

    static void writeRequest(Request request, int timeoutMs, ByteBuf out) {
        Invocation command = request.invocation();
        byte callKind = request.longOption(Option.RESP, 2) == 3 ? CALL_RESP3 : CALL_RESP2;
        byte kind = command != null ? callKind : request.verb() == Verb.GET ? GET : PUT;
        out.writeByte(request.has(Option.LAST_COMMIT) ? kind | WANTS_LAST_COMMIT : kind);
        out.writeByte(request.database()).writeInt(timeoutMs);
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

    /** Reads what follows the timeout. The request has no options, and its command is not looked up yet. */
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

    static void writeReply(long id, Reply reply, ByteBuf out) {
        out.writeLong(id);
        Fields fields = reply.fields();
        Version version = fields.version("v");
        Version lastCommit = fields.version(LAST_COMMIT);
        String acks = reply.field("acks");
        byte[] block = reply.block();
        boolean isValue = reply.status() == Status.VALUE;
        boolean isCommon = (isValue || reply.isOk())
                && reply.items().isEmpty()
                && reply.text().isEmpty()
                && fields.size()
                        == (version == null ? 0 : 1)
                                + (lastCommit == null ? 0 : 1)
                                + (acks == null ? 0 : 1);
        if (!isCommon) {
            ReplyEncoder.encode(reply, out.writeByte(TEXT));
            return;
        }
        out.writeByte((isValue ? VALUE : 0)
                | (version == null ? 0 : HAS_VERSION)
                | (lastCommit == null ? 0 : HAS_LAST_COMMIT)
                | (acks == null ? 0 : HAS_ACKS)
                | (block == null ? 0 : HAS_BLOCK));
        writeIfPresent(version, out);
        writeIfPresent(lastCommit, out);
        if (acks != null) {
            writeField(acks.getBytes(StandardCharsets.US_ASCII), out);
        }
        if (block != null) {
            writeField(block, out);
        }
    }

    /** Returns a decoder for {@link #readReply}. */
    static ReplyDecoder textDecoder() {
        return new ReplyDecoder(UNLIMITED);
    }

    /** Reads what follows the id. */
    static Reply readReply(ByteBuf in, ReplyDecoder text) throws ProtocolException {
        int flags = in.readByte();
        if (flags == TEXT) {
            if (text.next(in) instanceof Reply reply) {
                return reply;
            }
            throw new IllegalArgumentException("a forwarded reply is truncated");
        }
        Version version =
                (flags & HAS_VERSION) == 0 ? null : new Version(in.readLong(), in.readLong());
        Version lastCommit =
                (flags & HAS_LAST_COMMIT) == 0 ? null : new Version(in.readLong(), in.readLong());
        String acks = (flags & HAS_ACKS) == 0
                ? null
                : new String(readField(in), StandardCharsets.US_ASCII);
        Reply reply = (flags & VALUE) != 0
                ? Reply.value(readField(in))
                : (flags & HAS_BLOCK) != 0 ? Reply.ok().withBlock(readField(in)) : Reply.ok();
        reply = version == null ? reply : reply.with("v", version);
        reply = lastCommit == null ? reply : reply.with(LAST_COMMIT, lastCommit);
        return acks == null ? reply : reply.with("acks", acks);
    }

    private static void writeIfPresent(@Nullable Version version, ByteBuf out) {
        if (version != null) {
            out.writeLong(version.term()).writeLong(version.sequence());
        }
    }

    private static void writeField(byte[] bytes, ByteBuf out) {
        out.writeInt(bytes.length).writeBytes(bytes);
    }

    private static byte[] readField(ByteBuf in) {
        return ByteBufUtil.getBytes(in.readSlice(in.readInt()));
    }
}
