package io.ringkv.client.command.line;


import io.ringkv.redis.RedisCommands;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.codec.RequestDecoder;

import java.util.Arrays;

/**
 * The blocks that a line announced, and how many of their bytes have arrived. Only a decoder knows how long the blocks
 * are. A separate decoder therefore reads the line, and then as many line ends as the blocks need.
 */
final class AnnouncedBlocks {
    private static final int CHUNK_BYTES = 64 << 10;
    /** Larger values are skipped, and so need no memory. */
    private static final Limits LIMITS = Limits.DEFAULT.withValueBytesMax(1);

    private final long bytes;
    private long received;

    private AnnouncedBlocks(long bytes) {
        this.bytes = bytes;
    }

    /** @param line the whole line with its end; it announces at least one block */
    static AnnouncedBlocks of(byte[] line) {
        RequestDecoder decoder = decoder(LIMITS);
        decoder.next(Unpooled.wrappedBuffer(line));
        byte[] lineEnds = new byte[CHUNK_BYTES];
        Arrays.fill(lineEnds, (byte) '\n');
        long taken = 0;
        ByteBuf rest = Unpooled.wrappedBuffer(lineEnds);
        while (taken <= Limits.VALUE_BYTES_CEILING * 2L && decoder.next(rest) == null) {
            taken += CHUNK_BYTES;
            rest = Unpooled.wrappedBuffer(lineEnds);
        }
        // No length counts the line end after the last block, so it is left out.
        return new AnnouncedBlocks(taken + rest.readerIndex() - 1);
    }

    /**
     * A decoder checks the first line of a connection for foreign protocols. Lines that a user gives need no such
     * check.
     */
    static RequestDecoder decoder(Limits limits) {
        RequestDecoder decoder = new RequestDecoder(limits, any -> true, RedisCommands::has);
        decoder.next(Unpooled.wrappedBuffer(new byte[] {'Q', 'U', 'I', 'T', '\n'}));
        return decoder;
    }

    void received(long more) {
        received += more;
    }

    /** Returns how many bytes are missing, without the line end that follows. */
    long missing() {
        return Math.max(0, bytes - received);
    }
}
