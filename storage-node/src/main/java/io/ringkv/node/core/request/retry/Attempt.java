package io.ringkv.node.core.request.retry;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.record.Bytes;

/**
 * Identifies one attempt at a request, which the client's node retries until it has a reply.
 *
 * @param session identifies the run of the client's node
 * @param number the same in all attempts; it rises in the order of a client's requests for one slot
 * @param client the client's connection on its node
 * @param term the only term in which this attempt may be executed (rule R5)
 * @param lookupTerm the first term in which an earlier attempt may have got a reply that must stand; 0 for none
 * @param isPipelined whether earlier requests of the client for this slot were in flight
 */
public record Attempt(
        long session, long number, long client, long term, long lookupTerm, boolean isPipelined) {

    private static final int BYTES = 41;

    /** Writes to the array of a heap buffer, which saves the buffer's checks for each field. */
    public void write(ByteBuf out) {
        byte[] to = out.ensureWritable(BYTES).array();
        int at = out.arrayOffset() + out.writerIndex();
        Bytes.putLong(to, at, session);
        Bytes.putLong(to, at + 8, number);
        Bytes.putLong(to, at + 16, client);
        Bytes.putLong(to, at + 24, term);
        Bytes.putLong(to, at + 32, lookupTerm);
        to[at + 40] = (byte) (isPipelined ? 1 : 0);
        out.writerIndex(out.writerIndex() + BYTES);
    }

    public static Attempt read(ByteBuf in) {
        int at = in.arrayOffset() + in.readerIndex();
        byte[] from = in.skipBytes(BYTES).array();
        return new Attempt(
                Bytes.getLong(from, at),
                Bytes.getLong(from, at + 8),
                Bytes.getLong(from, at + 16),
                Bytes.getLong(from, at + 24),
                Bytes.getLong(from, at + 32),
                from[at + 40] != 0);
    }

    /** Returns the value of {@code --attempt}, for a request that no frame can carry. */
    public String toOption() {
        ByteBuf bytes = Unpooled.buffer();
        write(bytes);
        return ByteBufUtil.hexDump(bytes);
    }

    public static Attempt ofOption(String text) {
        return read(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(text)));
    }
}
