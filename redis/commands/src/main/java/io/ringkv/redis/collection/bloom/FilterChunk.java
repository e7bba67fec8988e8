package io.ringkv.redis.collection.bloom;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.value.WholeNumber;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * A reply to {@code BF.SCANDUMP}, and the arguments of {@code BF.LOADCHUNK}. For the bits of a {@link ClassicFilter}, the
 * cursor is 1 more than the offset of their end.
 */
public record FilterChunk(long cursor, byte[] bytes) {
    /** The cursor of a dump's first chunk, which creates the filter. */
    public static final long HEADER_CURSOR = 1;

    static final FilterChunk END = new FilterChunk(0, new byte[0]);

    /** It divides the size of Redis' chunks, so that each of those can be split without the others. */
    static final int BYTES_MAX = 64 << 10;

    /**
     * Passes on the chunks of a classic filter for a range of one layer. Each has the bytes between two multiples of
     * {@link #BYTES_MAX} in the layer, without the zeros at both ends. Equal filters therefore have equal chunks.
     *
     * @param layerStart the offset of the layer in the filter
     * @param offset that of the bytes in the filter
     */
    public static void split(
            long layerStart, long offset, byte[] bytes, Consumer<FilterChunk> chunks) {
        int skipped = (int) ((offset - layerStart) % BYTES_MAX);
        new Extent(skipped, bytes)
                .split(
                        BYTES_MAX,
                        BYTES_MAX,
                        piece -> chunks.accept(new FilterChunk(
                                offset - skipped + piece.end() + 1, piece.bytes())));
    }

    /** @param command as {@link #toCommand} returns it */
    public static FilterChunk ofCommand(List<byte[]> command) {
        return new FilterChunk(WholeNumber.parse(command.get(1)), command.get(2));
    }

    /** Returns the {@code BF.LOADCHUNK} for this chunk, without the key. */
    public List<byte[]> toCommand() {
        return List.of(
                CollectionPart.commandNames(ValueType.BLOOM)
                        .get(0)
                        .getBytes(StandardCharsets.US_ASCII),
                WholeNumber.text(cursor),
                bytes);
    }

    public boolean isHeader() {
        return cursor == HEADER_CURSOR;
    }

    public boolean isEnd() {
        return cursor == END.cursor;
    }

    /** Returns where the bytes are in a classic filter. */
    public long offset() {
        return cursor - 1 - bytes.length;
    }
}
