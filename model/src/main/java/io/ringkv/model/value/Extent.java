package io.ringkv.model.value;

import io.ringkv.protocol.value.WholeNumber;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** A range of a string, with its bytes. A sparse string is zero outside its extents. */
public record Extent(int offset, byte[] bytes) {
    private static final byte[] ZEROS = new byte[4 << 10];

    /** Returns the extent whose write gives a new string this length. */
    public static Extent lastZero(int length) {
        return new Extent(length - 1, new byte[1]);
    }

    /** @param command as {@link #toCommand} returns it */
    public static Extent ofCommand(List<byte[]> command) {
        return new Extent((int) WholeNumber.parse(command.get(1)), command.get(2));
    }

    /** Returns the {@code SETRANGE} that writes this extent, without the key. */
    public List<byte[]> toCommand() {
        return List.of(
                "SETRANGE".getBytes(StandardCharsets.US_ASCII), WholeNumber.text(offset), bytes);
    }

    public int end() {
        return offset + bytes.length;
    }

    /** Returns the part between these offsets of the string, which may be empty. */
    public Extent within(int from, int to) {
        int start = Math.min(end(), Math.max(offset, from));
        int stop = Math.max(start, Math.min(end(), to));
        return stop - start == bytes.length
                ? this
                : new Extent(start, Arrays.copyOfRange(bytes, start - offset, stop - offset));
    }

    /** The target must cover this extent, unless that is empty. */
    public void copyTo(Extent target) {
        if (bytes.length > 0) {
            System.arraycopy(bytes, 0, target.bytes, offset - target.offset, bytes.length);
        }
    }

    /**
     * Passes on the pieces that remain without the holes, in order. None starts or ends with a zero.
     *
     * @param holeBytesMin this many zeros in a row are a hole
     * @param blockBytes no piece crosses a multiple of this offset
     */
    public void split(int holeBytesMin, int blockBytes, Consumer<Extent> pieces) {
        int start = skipZeros(0);
        while (start < bytes.length) {
            int limit = Math.min(bytes.length, start + blockBytes - (offset + start) % blockBytes);
            int end = endOfPiece(start, limit, holeBytesMin);
            pieces.accept(within(offset + start, offset + end));
            start = skipZeros(end);
        }
    }

    /** Whether more than half of the bytes are in holes of at least this many zeros. */
    public boolean isSparse(int holeBytesMin) {
        long stored = 0;
        for (int start = skipZeros(0); start < bytes.length; ) {
            int end = endOfPiece(start, bytes.length, holeBytesMin);
            stored += end - start;
            start = skipZeros(end);
        }
        return 2 * stored < bytes.length;
    }

    private int endOfPiece(int start, int limit, int holeBytesMin) {
        int end = start + 1;
        // Searching backwards from the end of a possible hole skips most bytes of dense data.
        int probe = Math.min(limit, end + holeBytesMin);
        while (probe > end) {
            if (bytes[probe - 1] == 0) {
                probe--;
            } else {
                end = probe;
                probe = Math.min(limit, end + holeBytesMin);
            }
        }
        return end;
    }

    private int skipZeros(int from) {
        for (int at = from; at < bytes.length; at += ZEROS.length) {
            int count = Math.min(ZEROS.length, bytes.length - at);
            int zeros = Arrays.mismatch(bytes, at, at + count, ZEROS, 0, count);
            if (zeros >= 0) {
                return at + zeros;
            }
        }
        return bytes.length;
    }
}
