package io.ringkv.node.core.retry;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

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

    public void write(ByteBuf out) {
        out.writeLong(session).writeLong(number).writeLong(client);
        out.writeLong(term).writeLong(lookupTerm).writeBoolean(isPipelined);
    }

    public static Attempt read(ByteBuf in) {
        return new Attempt(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readBoolean());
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
