package io.ringkv.node.core.request.retry;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.record.Bytes;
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

    /** Enough for the fields of a common reply. */
    private static final int HEADER_BYTES = 128;

    private static final String LAST_COMMIT = LastCommits.FIELD;

    private static final int TEXT = 1;
    private static final int VALUE = 2;
    private static final int HAS_VERSION = 4;
    private static final int HAS_ACKS = 8;
    private static final int HAS_BLOCK = 16;
    private static final int HAS_LAST_COMMIT = 32;

    private static final Limits UNLIMITED =
            Limits.DEFAULT.withValueBytesMax(Limits.BLOCK_BYTES_CEILING);

    private final byte[] header = new byte[HEADER_BYTES];
    private @Nullable ReplyDecoder text;

    /** Returns a new array that has the reply from this position. */
    byte[] encode(Reply reply, int at) {
        int length = encodeHeader(reply);
        if (length < 0) {
            ByteBuf out = Unpooled.buffer(at + (int) reply.blockBytes() + HEADER_BYTES);
            write(reply, out.writerIndex(at));
            return ByteBufUtil.getBytes(out);
        }
        byte[] block = reply.block();
        byte[] encoded = new byte[at + length + (block == null ? 0 : block.length)];
        System.arraycopy(header, 0, encoded, at, length);
        if (block != null) {
            System.arraycopy(block, 0, encoded, at + length, block.length);
        }
        return encoded;
    }

    Reply decode(byte[] encoded, int at) {
        try {
            return read(Unpooled.wrappedBuffer(encoded).skipBytes(at));
        } catch (ProtocolException e) {
            throw new InvariantViolation("a cached reply cannot be read: " + e.getMessage());
        }
    }

    public void write(Reply reply, ByteBuf out) {
        int length = encodeHeader(reply);
        byte[] block = reply.block();
        if (length < 0) {
            ReplyEncoder.encode(reply, out.writeByte(TEXT));
        } else if (block == null) {
            out.writeBytes(header, 0, length);
        } else {
            out.writeBytes(header, 0, length).writeBytes(block);
        }
    }

    /** Encodes all that precedes the bytes of the block, and returns its length; -1 if the reply must be sent as text. */
    private int encodeHeader(Reply reply) {
        Fields fields = reply.fields();
        Version version = null;
        Version lastCommit = null;
        String acks = null;
        for (int i = 0; i < fields.size(); i++) {
            switch (fields.name(i)) {
                case "v" -> version = fields.version("v");
                case "acks" -> acks = fields.value(i);
                default -> lastCommit = fields.version(LAST_COMMIT);
            }
        }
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
            return -1;
        }
        header[0] = (byte) ((isValue ? VALUE : 0)
                | (version == null ? 0 : HAS_VERSION)
                | (lastCommit == null ? 0 : HAS_LAST_COMMIT)
                | (acks == null ? 0 : HAS_ACKS)
                | (block == null ? 0 : HAS_BLOCK));
        int at = putIfPresent(lastCommit, putIfPresent(version, 1));
        if (acks != null) {
            at = putLength(acks.length(), at);
            for (int i = 0; i < acks.length(); i++) {
                header[at++] = (byte) acks.charAt(i);
            }
        }
        return block == null ? at : putLength(block.length, at);
    }

    private int putLength(int length, int at) {
        Bytes.putInt(header, at, length);
        return at + Integer.BYTES;
    }

    private int putIfPresent(@Nullable Version version, int at) {
        if (version == null) {
            return at;
        }
        Bytes.putLong(header, at, version.term());
        Bytes.putLong(header, at + Long.BYTES, version.sequence());
        return at + 2 * Long.BYTES;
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
