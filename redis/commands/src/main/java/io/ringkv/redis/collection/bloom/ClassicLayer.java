package io.ringkv.redis.collection.bloom;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.Locale;

/** One layer of a {@link ClassicFilter}. It is sized as in Redis, so that both give the same answers after the same adds. */
public record ClassicLayer(
        long capacity, double errorRate, double bitsPerItem, int hashes, long bytes, long items)
        implements BloomFilter.Layer {
    static final int HEADER_BYTES = 6 * Long.BYTES + Integer.BYTES + 1;

    /** Redis rounds both to 15 digits, which changes the number of hashes for a rate such as 0.125. */
    private static final double LN_2 = 0.693147180559945;

    private static final double LN_2_SQUARED = 0.480453013918201;

    /** Above what the smallest error rate and the largest capacity need. */
    private static final int HASHES_MAX = 1_100;

    private static final long BYTES_MAX = 1L << 48;
    private static final MathContext PRINTED_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);
    private static final int PLAIN_EXPONENT_MIN = -4;

    static ClassicLayer sized(long capacity, double errorRate) {
        double rate = Math.max(errorRate, Double.MIN_VALUE);
        double bitsPerItem = -StrictMath.log(rate) / LN_2_SQUARED;
        long bits = Math.max(1, (long) (capacity * bitsPerItem));
        long words = (bits + Long.SIZE - 1) / Long.SIZE;
        return new ClassicLayer(
                capacity, rate, bitsPerItem, hashesFor(bitsPerItem), words * Long.BYTES, 0);
    }

    private static int hashesFor(double bitsPerItem) {
        return (int) Math.ceil(LN_2 * bitsPerItem);
    }

    public long bits() {
        return bytes * Byte.SIZE;
    }

    ClassicLayer withOneMore() {
        return new ClassicLayer(capacity, errorRate, bitsPerItem, hashes, bytes, items + 1);
    }

    boolean isValid() {
        return capacity > 0
                && capacity <= BloomFilter.CAPACITY_MAX
                && errorRate > 0
                && errorRate < 1
                && hashes > 0
                && hashes <= HASHES_MAX
                && hashes == hashesFor(bitsPerItem)
                && bytes > 0
                && bytes <= BYTES_MAX
                && items >= 0
                && items <= capacity;
    }

    @Override
    public String describe() {
        return "bytes:" + bytes + " bits:" + bits() + " hashes:" + hashes
                + " hashwidth:64 capacity:" + capacity + " size:" + items + " ratio:" + rateText();
    }

    /** Returns the rate as {@code %g} prints it in C. */
    private String rateText() {
        BigDecimal rate = new BigDecimal(errorRate).round(PRINTED_DIGITS).stripTrailingZeros();
        int exponent = rate.precision() - rate.scale() - 1;
        return exponent >= PLAIN_EXPONENT_MIN
                ? rate.toPlainString()
                : String.format(Locale.ROOT, "%se-%02d", rate.movePointLeft(exponent), -exponent);
    }

    /** Skips the two fields that follow from the others. */
    static ClassicLayer read(ByteBuffer from) {
        long bytes = from.getLong();
        long items = from.position(from.position() + Long.BYTES).getLong();
        double errorRate = from.getDouble();
        double bitsPerItem = from.getDouble();
        int hashes = from.getInt();
        long capacity = from.getLong();
        from.position(from.position() + 1);
        return new ClassicLayer(capacity, errorRate, bitsPerItem, hashes, bytes, items);
    }

    void write(ByteBuffer to) {
        to.putLong(bytes).putLong(bits()).putLong(items);
        to.putDouble(errorRate).putDouble(bitsPerItem).putInt(hashes).putLong(capacity);
        to.put((byte) 0);
    }
}
