package io.ringkv.protocol.record;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The reply to a request that a node has numbered, and may retry. It is replicated with the request's records (rule R1).
 *
 * @param session identifies the run of the client's node that has numbered the request
 * @param client the client's connection on that node
 */
public record CachedReply(long session, long number, long client, byte[] reply) {

    private static final int FIXED_BYTES = 3 * Long.BYTES + Integer.BYTES;

    public static int wireBytes(List<CachedReply> replies) {
        int bytes = Integer.BYTES;
        for (int i = 0; i < replies.size(); i++) {
            bytes += FIXED_BYTES + replies.get(i).reply.length;
        }
        return bytes;
    }

    /** Returns the position after the replies. */
    public static int encode(List<CachedReply> replies, byte[] to, int start) {
        Bytes.putInt(to, start, replies.size());
        int at = start + Integer.BYTES;
        for (int i = 0; i < replies.size(); i++) {
            CachedReply each = replies.get(i);
            Bytes.putLong(to, at, each.session);
            Bytes.putLong(to, at + 8, each.number);
            Bytes.putLong(to, at + 16, each.client);
            Bytes.putInt(to, at + 24, each.reply.length);
            System.arraycopy(each.reply, 0, to, at + FIXED_BYTES, each.reply.length);
            at += FIXED_BYTES + each.reply.length;
        }
        return at;
    }

    /** Throws IllegalArgumentException if the block is truncated. */
    public static List<CachedReply> decode(byte[] block, int start) {
        require(block, start, Integer.BYTES);
        int count = Bytes.getInt(block, start);
        int at = start + Integer.BYTES;
        if (count == 1) {
            return List.of(decodeOne(block, at));
        }
        List<CachedReply> replies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            replies.add(decodeOne(block, at));
            at += FIXED_BYTES + replies.get(i).reply.length;
        }
        return replies;
    }

    private static CachedReply decodeOne(byte[] block, int at) {
        require(block, at, FIXED_BYTES);
        int from = at + FIXED_BYTES;
        int length = Bytes.getInt(block, at + 24);
        require(block, from, length);
        return new CachedReply(
                Bytes.getLong(block, at),
                Bytes.getLong(block, at + 8),
                Bytes.getLong(block, at + 16),
                Arrays.copyOfRange(block, from, from + length));
    }

    private static void require(byte[] block, int at, int bytes) {
        if (bytes < 0 || bytes > block.length - at) {
            throw new IllegalArgumentException("a cached reply is truncated");
        }
    }
}
