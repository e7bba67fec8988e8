package io.ringkv.protocol.record;

import java.nio.ByteBuffer;
import java.util.ArrayList;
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

    public static void encode(List<CachedReply> replies, ByteBuffer out) {
        out.putInt(replies.size());
        for (int i = 0; i < replies.size(); i++) {
            CachedReply each = replies.get(i);
            out.putLong(each.session).putLong(each.number).putLong(each.client);
            out.putInt(each.reply.length).put(each.reply);
        }
    }

    /** Throws IllegalArgumentException if the input is truncated. */
    public static List<CachedReply> decode(ByteBuffer in) {
        int count = require(in, Integer.BYTES).getInt();
        List<CachedReply> replies = new ArrayList<>(1);
        for (int i = 0; i < count; i++) {
            long session = require(in, FIXED_BYTES).getLong();
            long number = in.getLong();
            long client = in.getLong();
            int length = in.getInt();
            require(in, length);
            byte[] reply = new byte[length];
            in.get(reply);
            replies.add(new CachedReply(session, number, client, reply));
        }
        return replies;
    }

    private static ByteBuffer require(ByteBuffer in, int bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new IllegalArgumentException("a cached reply is truncated");
        }
        return in;
    }
}
