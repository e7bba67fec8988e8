package io.ringkv.redis.bits;

import io.ringkv.model.value.Extent;
import io.ringkv.redis.collection.ExtentView;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.RespException;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** The bits of a key's string. Bit 0 is the most significant bit of the first byte. Searches skip the string's holes. */
final class Bitmap {
    static final int BYTES_PER_STEP = 256;
    private static final int COUNTED_BYTES_PER_STEP = 2_048;
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final Keyspace keys;
    private final byte[] key;
    private final StringValue value;
    private boolean isChanged;

    Bitmap(Keyspace keys, byte[] key) throws RespException {
        this.keys = keys;
        this.key = key;
        this.value = keys.openString(key);
    }

    /** Returns the number of bytes. */
    int length() {
        return value.length();
    }

    /** Pads the string with zeros, so that it has this bit. */
    void extendTo(long offset) throws RespException {
        keys.requireStringLimit(byteOf(offset), 1);
        if (byteOf(offset) >= value.length()) {
            prepareWrite(byteOf(offset) + 1);
        }
    }

    private void prepareWrite(int lengthMin) {
        value.extend(lengthMin, keys.stringLimits());
        isChanged = true;
    }

    /** Returns up to 64 bits as an unsigned number. */
    long get(long offset, int bits) {
        if (bits == 0) {
            return 0;
        }
        Extent range = read(offset, bits);
        long number = 0;
        for (int i = 0; i < bits; i++) {
            number = number << 1
                    | bit(range.bytes()[byteOf(offset + i) - range.offset()], offset + i);
        }
        return number;
    }

    /** Inverts those of up to 64 bits that are set in the low bits of the mask. */
    void flip(long offset, int bits, long mask) {
        if (mask == 0) {
            return;
        }
        Extent range = read(offset, bits);
        for (int i = 0; i < bits; i++) {
            long flipped = mask >> (bits - 1 - i) & 1;
            range.bytes()[byteOf(offset + i) - range.offset()] ^=
                    (byte) (flipped << shift(offset + i));
        }
        prepareWrite(range.end());
        value.write(range.offset(), range.bytes());
    }

    void storeIfChanged() {
        if (isChanged) {
            keys.update(key, value);
        }
    }

    long count(IndexRange range) {
        if (range.size() == 0) {
            return 0;
        }
        long count = 0;
        for (ExtentView extent : extents(range)) {
            keys.spend(extent.length() / COUNTED_BYTES_PER_STEP);
            count += count(extent.bytes());
        }
        int before = Math.floorMod(range.from(), Byte.SIZE);
        int after = Math.floorMod(-range.to(), Byte.SIZE);
        return count
                - Long.bitCount(get(range.from() - before, before))
                - Long.bitCount(get(range.to(), after));
    }

    private static int count(ByteBuffer slice) {
        byte[] bytes = slice.array();
        int at = slice.arrayOffset();
        int end = at + slice.limit();
        int count = 0;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            count += Long.bitCount((long) WORDS.get(bytes, at));
        }
        for (; at < end; at++) {
            count += Integer.bitCount(bytes[at] & 0xff);
        }
        return count;
    }

    /** Returns the first position of this bit; the end of the range if there is none. */
    long find(long wanted, IndexRange range) {
        byte withoutWanted = (byte) (wanted - 1);
        long at = range.from();
        for (ExtentView extent : extents(range)) {
            long start = (long) extent.offset() * Byte.SIZE;
            if (wanted == 0 && at < start) {
                break;
            }
            long end = Math.min(range.to(), (long) extent.end() * Byte.SIZE);
            at = Math.max(at, start);
            while (at < end && bit(byteAt(extent, at), at) != wanted) {
                at = byteAt(extent, at) == withoutWanted
                        ? (long) Byte.SIZE * endOfRun(extent, byteOf(at))
                        : at + 1;
            }
            if (at < end) {
                return at;
            }
        }
        return wanted == 0 ? Math.min(at, range.to()) : range.to();
    }

    /** Returns the offset of the first byte that differs from the one at this offset, or else the end of the extent. */
    private int endOfRun(ExtentView extent, int from) {
        byte[] bytes = extent.bytes().array();
        int at = extent.bytes().arrayOffset() + from - extent.offset();
        int rest = extent.end() - from;
        // Comparing the bytes with their successors uses vector instructions.
        int last = Arrays.mismatch(bytes, at, at + rest - 1, bytes, at + 1, at + rest);
        int length = last < 0 ? rest : last + 1;
        keys.spend(1 + length / COUNTED_BYTES_PER_STEP);
        return from + length;
    }

    private Iterable<ExtentView> extents(IndexRange range) {
        return value.extents(byteOf(range.from()), byteOf(range.to() + Byte.SIZE - 1));
    }

    private Extent read(long offset, int bits) {
        int from = byteOf(offset);
        return new Extent(from, value.read(from, byteOf(offset + bits + Byte.SIZE - 1)));
    }

    private static int bit(byte bits, long offset) {
        return bits >> shift(offset) & 1;
    }

    private static byte byteAt(ExtentView extent, long offset) {
        return extent.bytes().get(byteOf(offset) - extent.offset());
    }

    private static int byteOf(long offset) {
        return (int) (offset / Byte.SIZE);
    }

    private static int shift(long offset) {
        return Byte.SIZE - 1 - (int) (offset % Byte.SIZE);
    }
}
