package io.ringkv.model.record;

import io.ringkv.protocol.record.Bytes;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The reply to a request that a node has numbered, and may retry. It is replicated with the request's records (rule R1).
 * Nearly none is ever read, so it stays encoded: {@code session 8 | number 8 | client 8 | length 4 | reply}.
 */
public record CachedReply(byte[] bytes) {
    /** The position of the reply in {@link #bytes}. */
    public static final int REPLY_AT = 28;

    private static final int NUMBER_AT = 8;
    private static final int CLIENT_AT = 16;
    private static final int LENGTH_AT = 24;

    /** @param bytes has the reply from {@link #REPLY_AT}, and gets the other fields */
    public static CachedReply of(long session, long number, long client, byte[] bytes) {
        Bytes.putLong(bytes, 0, session);
        Bytes.putLong(bytes, NUMBER_AT, number);
        Bytes.putLong(bytes, CLIENT_AT, client);
        Bytes.putInt(bytes, LENGTH_AT, bytes.length - REPLY_AT);
        return new CachedReply(bytes);
    }

    /** Identifies the run of the client's node that has numbered the request. */
    public long session() {
        return Bytes.getLong(bytes, 0);
    }

    public long number() {
        return Bytes.getLong(bytes, NUMBER_AT);
    }

    /** Returns the client's connection on its node. */
    public long client() {
        return Bytes.getLong(bytes, CLIENT_AT);
    }

    /** Returns the replies as one block. */
    public static byte[] join(List<CachedReply> replies) {
        if (replies.size() == 1) {
            return replies.get(0).bytes;
        }
        ByteBuffer block = ByteBuffer.allocate(
                replies.stream().mapToInt(each -> each.bytes.length).sum());
        replies.forEach(each -> block.put(each.bytes));
        return block.array();
    }

    /** Returns the reply at this position of a block. Throws IndexOutOfBoundsException if it is truncated. */
    public static CachedReply at(byte[] block, int at) {
        int from = at + REPLY_AT;
        int length = Bytes.getInt(block, at + LENGTH_AT);
        int end = Objects.checkFromIndexSize(from, length, block.length) + length;
        return new CachedReply(
                end - at == block.length ? block : Arrays.copyOfRange(block, at, end));
    }

    public static List<CachedReply> split(byte[] block) {
        List<CachedReply> replies = new ArrayList<>();
        for (int at = 0; at < block.length; ) {
            CachedReply next = at(block, at);
            replies.add(next);
            at += next.bytes.length;
        }
        return replies;
    }
}
