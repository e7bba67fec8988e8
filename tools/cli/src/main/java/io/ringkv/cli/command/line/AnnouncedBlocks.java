package io.ringkv.cli.command.line;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.redis.RedisCommands;

import java.util.Arrays;

/**
 * Tracks the data blocks that a text protocol line announced (with {@code --length} or {@code --key-length}), and how
 * many of their bytes have arrived. Only a decoder knows the block lengths, so a scratch decoder is fed the line, and
 * then newline bytes until it completes the request.
 */
final class AnnouncedBlocks {
    private static final int CHUNK_BYTES = 64 << 10;
    /** With this limit, the decoder skips values instead of buffering them. */
    private static final Limits LIMITS = Limits.DEFAULT.withValueBytesMax(1);

    private final long bytes;
    private long received;

    private AnnouncedBlocks(long bytes) {
        this.bytes = bytes;
    }

    /** @param line the whole line with its line ending; it must announce at least one block */
    static AnnouncedBlocks of(byte[] line) {
        RequestDecoder decoder = decoder(LIMITS);
        decoder.next(Unpooled.wrappedBuffer(line));
        byte[] lineEnds = new byte[CHUNK_BYTES];
        Arrays.fill(lineEnds, (byte) '\n');
        long consumed = 0;
        ByteBuf rest = Unpooled.wrappedBuffer(lineEnds);
        while (consumed <= Limits.VALUE_BYTES_CEILING * 2L && decoder.next(rest) == null) {
            consumed += CHUNK_BYTES;
            rest = Unpooled.wrappedBuffer(lineEnds);
        }
        // The line ending after the last block is not part of any block length.
        return new AnnouncedBlocks(consumed + rest.readerIndex() - 1);
    }

    /**
     * Returns a decoder that has already read one line. A decoder checks its first line for other protocols, such as
     * HTTP, and lines from a user need no such check.
     */
    static RequestDecoder decoder(Limits limits) {
        RequestDecoder decoder = new RequestDecoder(limits, any -> true, RedisCommands::has);
        decoder.next(Unpooled.wrappedBuffer(new byte[] {'Q', 'U', 'I', 'T', '\n'}));
        return decoder;
    }

    void received(long count) {
        received += count;
    }

    /** Returns the number of missing bytes, not counting the final line ending. */
    long missing() {
        return Math.max(0, bytes - received);
    }
}
