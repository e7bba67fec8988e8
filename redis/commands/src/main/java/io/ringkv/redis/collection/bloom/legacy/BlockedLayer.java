package io.ringkv.redis.collection.bloom.legacy;

import io.ringkv.redis.collection.bloom.BloomFilter;

import java.nio.ByteBuffer;

/** One layer of a {@link BlockedFilter}. Its blocks fill unevenly, so it needs more bits than a classic one. */
public record BlockedLayer(long capacity, long blocks, int blockBytes, int hashes, long items)
        implements BloomFilter.Layer {
    static final int BYTES = 3 * Long.BYTES + 2 * Short.BYTES;

    static final int BLOCK_BYTES_MAX = 960;

    static final int HASHES_MAX = 60;

    private static final double ERROR_RATE_MIN = 1.0 / (1L << HASHES_MAX);
    private static final double LN_2 = StrictMath.log(2);
    private static final double GROWTH = 1.02;
    private static final int DEVIATIONS = 8;

    /** Returns the smallest layer that has this rate of false positives when it is full. */
    static BlockedLayer sized(long capacity, double errorRate) {
        double target = Math.max(errorRate, ERROR_RATE_MIN);
        int hashes = (int) Math.max(1, Math.round(-StrictMath.log(target) / LN_2));
        double bits = -capacity * StrictMath.log(target) / (LN_2 * LN_2);
        while (true) {
            long bytes = Math.max(Long.BYTES, (long) Math.ceil(bits / Byte.SIZE));
            long blocks = (bytes + BLOCK_BYTES_MAX - 1) / BLOCK_BYTES_MAX;
            BlockedLayer layer = new BlockedLayer(
                    capacity, blocks, (int) ((bytes + blocks - 1) / blocks), hashes, 0);
            if (layer.errorRateWhenFull() <= target) {
                return layer;
            }
            bits *= GROWTH;
        }
    }

    /** The items per block follow a Poisson distribution, and crowded blocks cause more errors than sparse ones save. */
    private double errorRateWhenFull() {
        double mean = (double) capacity / blocks;
        if (blocks == 1) {
            return errorRateOfBlock(mean);
        }
        double spread = DEVIATIONS * Math.sqrt(mean);
        double weight = 1;
        double weights = 0;
        double sum = 0;
        for (long count = (long) Math.max(0, mean - spread); count <= mean + spread; count++) {
            weights += weight;
            sum += weight * errorRateOfBlock((double) count);
            weight *= mean / (double) (count + 1);
        }
        return sum / weights;
    }

    private double errorRateOfBlock(double count) {
        return StrictMath.pow(
                -StrictMath.expm1(-hashes * count / (blockBytes * Byte.SIZE - 1)), hashes);
    }

    BlockedLayer withOneMore() {
        return new BlockedLayer(capacity, blocks, blockBytes, hashes, items + 1);
    }

    @Override
    public long bytes() {
        return blocks * blockBytes;
    }

    @Override
    public String describe() {
        return "bytes:" + bytes() + " hashes:" + hashes + " capacity:" + capacity + " size:"
                + items;
    }

    boolean isValid() {
        return capacity > 0
                && capacity <= BloomFilter.CAPACITY_MAX
                && blocks > 0
                && blocks <= BloomFilter.CAPACITY_MAX
                && blockBytes > 0
                && blockBytes <= BLOCK_BYTES_MAX
                && hashes > 0
                && hashes <= HASHES_MAX
                && items >= 0
                && items <= capacity;
    }

    static BlockedLayer read(ByteBuffer from) {
        return new BlockedLayer(
                from.getLong(), from.getLong(), from.getShort(), from.getShort(), from.getLong());
    }

    void write(ByteBuffer to) {
        to.putLong(capacity)
                .putLong(blocks)
                .putShort((short) blockBytes)
                .putShort((short) hashes)
                .putLong(items);
    }
}
