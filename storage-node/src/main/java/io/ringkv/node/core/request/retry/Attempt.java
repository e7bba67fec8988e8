package io.ringkv.node.core.request.retry;

import io.netty.buffer.ByteBuf;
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

    public void write(ByteBuf out) {
        out.writeLong(session)
                .writeLong(number)
                .writeLong(client)
                .writeLong(term)
                .writeLong(lookupTerm)
                .writeBoolean(isPipelined);
    }

    /** Reads from the array of a heap buffer, which saves the buffer's checks for each field. */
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
}
