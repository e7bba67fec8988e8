package io.ringkv.redis.rdb;

import io.ringkv.model.value.Extent;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/** Reads the numbers and strings of RDB, and never beyond them. A length alone cannot make it allocate memory. */
final class RdbInput {
    static final int LENGTH_32 = 0x80;
    static final int LENGTH_64 = 0x81;
    static final int COMPRESSED = 0xC3;
    static final int PIECE_BYTES = 64 << 10;

    private static final int INT_8 = 0xC0;
    private static final int INT_32 = 0xC2;

    private final InputStream in;
    private final LongConsumer onString;
    private final Crc64 checksum = new Crc64();
    private long position;

    /** @param onString is told the length of each string before it is read whole */
    RdbInput(InputStream in, LongConsumer onString) {
        this.in = in;
        this.onString = onString;
    }

    long position() {
        return position;
    }

    /** Returns the checksum of all that was read. */
    long checksum() {
        return checksum.getValue();
    }

    int unsignedByte() throws IOException {
        int next = in.read();
        if (next < 0) {
            throw truncated();
        }
        checksum.update(next);
        position++;
        return next;
    }

    byte[] bytes(int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        position += bytes.length;
        if (bytes.length < count) {
            throw truncated();
        }
        checksum.update(bytes);
        return bytes;
    }

    private static RdbException truncated() {
        return new RdbException("the data ends too early");
    }

    void skip(long count) throws IOException {
        for (long left = count; left > 0; left -= PIECE_BYTES) {
            bytes((int) Math.min(left, PIECE_BYTES));
        }
    }

    /** Reads a signed number. */
    long littleEndian(int width) throws IOException {
        int unused = Long.SIZE - Byte.SIZE * width;
        return Long.reverseBytes(bigEndian(width)) >> unused;
    }

    long bigEndian(int width) throws IOException {
        long number = 0;
        for (int i = 0; i < width; i++) {
            number = number << Byte.SIZE | unsignedByte();
        }
        return number;
    }

    /** Reads a number of variable width, which may use all 64 bits. */
    long number() throws IOException {
        return number(unsignedByte());
    }

    private long number(int first) throws IOException {
        if (first < LENGTH_32) {
            return first < 0x40 ? first : (first & 0x3F) << Byte.SIZE | unsignedByte();
        }
        RdbException.require(first <= LENGTH_64, "a length");
        return bigEndian(first == LENGTH_32 ? Integer.BYTES : Long.BYTES);
    }

    long length() throws IOException {
        return length(unsignedByte());
    }

    private long length(int first) throws IOException {
        long length = number(first);
        RdbException.require(length >= 0, "a length");
        return length;
    }

    /** Returns null for a string that is too long, after skipping it. */
    byte @Nullable [] string(int bytesMax) throws IOException {
        return string(bytesMax, length -> null);
    }

    /** @param ifLonger given the length of a string that is too long, returns what takes its pieces, or null to skip it */
    byte @Nullable [] string(int bytesMax, LongFunction<@Nullable Consumer<Extent>> ifLonger)
            throws IOException {
        int first = unsignedByte();
        if (first >= INT_8 && first <= INT_32) {
            return digits(littleEndian(1 << first - INT_8));
        }
        boolean isCompressed = first == COMPRESSED;
        long stored = isCompressed ? length() : length(first);
        long length = isCompressed ? length() : stored;
        RdbException.require(length / Lzf.RATIO_MAX <= stored, "a compressed string");
        if (length <= bytesMax) {
            onString.accept(length);
            return isCompressed ? decompressed(stored, (int) length) : bytes((int) length);
        }
        Consumer<Extent> pieces = ifLonger.apply(length);
        if (pieces == null) {
            skip(stored);
        } else if (isCompressed) {
            Lzf.decompress(this, stored, (int) length, pieces);
        } else {
            for (int at = 0; at < length; at += PIECE_BYTES) {
                pieces.accept(new Extent(at, bytes((int) Math.min(PIECE_BYTES, length - at))));
            }
        }
        return null;
    }

    private byte[] decompressed(long stored, int length) throws IOException {
        List<Extent> pieces = new ArrayList<>();
        Lzf.decompress(this, stored, length, pieces::add);
        if (pieces.size() == 1) {
            return pieces.get(0).bytes();
        }
        Extent whole = new Extent(0, new byte[length]);
        pieces.forEach(piece -> piece.copyTo(whole));
        return whole.bytes();
    }

    void skipString() throws IOException {
        string(0);
    }

    static byte[] digits(long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }
}
