package io.ringkv.node.core.request.retry;

import static io.ringkv.node.core.cluster.peer.WireFields.flag;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary format of replies between nodes. The reply of a Redis command stays in RESP.
 *
 * <pre>
 *   flags 1 | [version 16] | [last commit 16] | [acks] | [block]; with the flag TEXT, only a reply of the text protocol
 * </pre>
 *
 * Every field without a width is a length of four bytes and that many bytes.
 */
public final class BinaryReplies {

    private static final int BUFFER_BYTES = 4 << 10;
    private static final String LAST_COMMIT = LastCommits.FIELD;

    private static final int TEXT = 1;
    private static final int VALUE = 2;
    private static final int HAS_VERSION = 4;
    private static final int HAS_ACKS = 8;
    private static final int HAS_BLOCK = 16;
    private static final int HAS_LAST_COMMIT = 32;

    private static final Limits UNLIMITED =
            Limits.DEFAULT.withValueBytesMax(Limits.BLOCK_BYTES_CEILING);

    private @Nullable ByteBuf buffer;
    private @Nullable ReplyDecoder text;

    /** Returns a new array that has the reply from this position. */
    byte[] encode(Reply reply, int at) {
        buffer = buffer == null ? Unpooled.buffer(BUFFER_BYTES) : buffer;
        ByteBuf out = reply.blockBytes() < BUFFER_BYTES
                ? buffer.clear()
                : Unpooled.buffer((int) reply.blockBytes() + BUFFER_BYTES);
        write(reply, out.writeZero(at));
        return ByteBufUtil.getBytes(out);
    }

    Reply decode(byte[] encoded, int at) {
        try {
            return read(Unpooled.wrappedBuffer(encoded).skipBytes(at));
        } catch (ProtocolException e) {
            throw new InvariantViolation("a cached reply cannot be read: " + e.getMessage());
        }
    }

    public void write(Reply reply, ByteBuf out) {
        Version version = reply.fields().version("v");
        Version lastCommit = reply.fields().version(LAST_COMMIT);
        String acks = reply.field("acks");
        byte[] block = reply.block();
        int fields = flag(version != null, HAS_VERSION)
                | flag(lastCommit != null, HAS_LAST_COMMIT)
                | flag(acks != null, HAS_ACKS);
        boolean isValue = reply.status() == Status.VALUE;
        if (!isValue && !reply.isOk()
                || !reply.items().isEmpty()
                || !reply.text().isEmpty()
                || reply.fields().size() != Integer.bitCount(fields)) {
            ReplyEncoder.encode(reply, out.writeByte(TEXT));
            return;
        }
        out.writeByte(fields | flag(isValue, VALUE) | flag(block != null, HAS_BLOCK));
        if (version != null) {
            out.writeLong(version.term()).writeLong(version.sequence());
        }
        if (lastCommit != null) {
            out.writeLong(lastCommit.term()).writeLong(lastCommit.sequence());
        }
        if (acks != null) {
            ByteBufUtil.writeAscii(out.writeInt(acks.length()), acks);
        }
        if (block != null) {
            WireFields.writeBytes(block, out);
        }
    }

    public Reply read(ByteBuf in) throws ProtocolException {
        int flags = in.readByte();
        if (flags == TEXT) {
            text = text == null ? new ReplyDecoder(UNLIMITED) : text;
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
                : new String(WireFields.readBytes(in), StandardCharsets.US_ASCII);
        if (version != null && acks != null && flags == (HAS_VERSION | HAS_ACKS)) {
            return Reply.acknowledged(version, acks);
        }
        Reply reply = (flags & VALUE) != 0
                ? Reply.value(WireFields.readBytes(in))
                : (flags & HAS_BLOCK) != 0
                        ? Reply.ok().withBlock(WireFields.readBytes(in))
                        : Reply.ok();
        reply = version == null ? reply : reply.with("v", version);
        reply = lastCommit == null ? reply : reply.with(LAST_COMMIT, lastCommit);
        return acks == null ? reply : reply.with("acks", acks);
    }

    /** Returns the replies in a block; none if it is missing or malformed. */
    public List<Reply> readAll(byte @Nullable [] block) {
        List<Reply> replies = new ArrayList<>();
        try {
            for (ByteBuf in = block == null ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(block);
                    in.isReadable(); ) {
                replies.add(read(in));
            }
        } catch (ProtocolException
                | IllegalArgumentException
                | IndexOutOfBoundsException malformed) {
            text = null;
            return List.of();
        }
        return replies;
    }
}
