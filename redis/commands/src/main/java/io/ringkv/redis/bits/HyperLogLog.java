package io.ringkv.redis.bits;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/**
 * A HyperLogLog of 16,384 registers in Redis' format, so that the strings can move between both.
 *
 * <pre>
 *   "HYLL" | 0 for dense, 1 for sparse | 3 unused bytes | cached count 8, whose top bit marks it as stale | registers
 * </pre>
 *
 * Dense registers have 6 bits each, lowest bits first. Sparse ones are runs: {@code 00nnnnnn} and
 * {@code 01nnnnnn nnnnnnnn} are n + 1 zeros, and {@code 1vvvvvnn} is n + 1 times the value v + 1.
 */
final class HyperLogLog {
    private static final int INDEX_BITS = 14;
    private static final int REGISTERS = 1 << INDEX_BITS;
    private static final int RANK_MAX = Long.SIZE - INDEX_BITS + 1;
    private static final int HEADER_BYTES = 16;
    private static final int DENSE_BYTES = HEADER_BYTES + REGISTERS / 4 * 3;
    private static final int SPARSE_BYTES_MAX = 3_000;
    private static final int SPARSE_VALUE_MAX = 32;
    private static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};
    private static final byte STALE = (byte) 0x80;
    private static final byte[] ZEROS = new byte[REGISTERS];

    private interface RegisterAction {
        void accept(int index, int value);
    }

    private final byte[] registers = new byte[REGISTERS];
    private boolean hasDenseSource;

    /** Raises each register to that of a stored HyperLogLog. */
    void merge(byte[] stored) throws RespException {
        if (isDense(stored)) {
            mergeDense(stored);
        } else {
            forEachSparse(stored, this::raise);
        }
    }

    /** @throws RespException if the string is no HyperLogLog */
    private static boolean isDense(byte[] stored) throws RespException {
        if (stored.length < HEADER_BYTES
                || !Arrays.equals(stored, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                || stored[4] != 1 && (stored[4] != 0 || stored.length != DENSE_BYTES)) {
            throw new RespException("WRONGTYPE Key is not a valid HyperLogLog string value.");
        }
        return stored[4] == 0;
    }

    /**
     * Returns the string with these elements added; null if that changes nothing.
     *
     * @param stored null for a new HyperLogLog
     */
    static byte @Nullable [] add(byte @Nullable [] stored, List<byte[]> elements)
            throws RespException {
        if (stored != null && isDense(stored)) {
            return addToDense(stored, elements);
        }
        HyperLogLog decoded = new HyperLogLog();
        if (stored != null) {
            decoded.merge(stored);
        }
        boolean changes = stored == null;
        for (byte[] element : elements) {
            long hash = murmur64a(element);
            changes |= decoded.raise(indexOf(hash), rankOf(hash));
        }
        return changes ? decoded.encode() : null;
    }

    /** Decodes only the registers of the elements. */
    private static byte @Nullable [] addToDense(byte[] stored, List<byte[]> elements) {
        byte[] changed = null;
        for (byte[] element : elements) {
            long hash = murmur64a(element);
            int at = HEADER_BYTES + indexOf(hash) / 4 * 3;
            int shift = indexOf(hash) % 4 * 6;
            int four = getFour(changed == null ? stored : changed, at);
            if (rankOf(hash) > (four >> shift & 0x3f)) {
                changed = changed == null ? stored.clone() : changed;
                changed[HEADER_BYTES - 1] |= STALE;
                putFour(changed, at, four & ~(0x3f << shift) | rankOf(hash) << shift);
            }
        }
        return changed;
    }

    /** Four dense registers take three bytes. */
    private static int getFour(byte[] stored, int at) {
        return stored[at] & 0xff | (stored[at + 1] & 0xff) << 8 | (stored[at + 2] & 0xff) << 16;
    }

    private static void putFour(byte[] stored, int at, int four) {
        stored[at] = (byte) four;
        stored[at + 1] = (byte) (four >> 8);
        stored[at + 2] = (byte) (four >> 16);
    }

    private void mergeDense(byte[] stored) {
        hasDenseSource = true;
        for (int index = 0, at = HEADER_BYTES; index < REGISTERS; index += 4, at += 3) {
            int four = getFour(stored, at);
            for (int i = 0; i < 4; i++) {
                raise(index + i, four >> 6 * i & 0x3f);
            }
        }
    }

    /** Passes on the registers that are not zero. */
    private static void forEachSparse(byte[] stored, RegisterAction action) throws RespException {
        int index = 0;
        int at = HEADER_BYTES;
        while (at < stored.length && index <= REGISTERS) {
            int code = stored[at++] & 0xff;
            if (code >= 0x80) {
                for (int i = 0; i <= (code & 3) && index + i < REGISTERS; i++) {
                    action.accept(index + i, (code >> 2 & 0x1f) + 1);
                }
                index += (code & 3) + 1;
            } else if (code < 0x40) {
                index += code + 1;
            } else {
                index += at < stored.length
                        ? ((code & 0x3f) << 8 | stored[at++] & 0xff) + 1
                        : REGISTERS + 1;
            }
        }
        if (index != REGISTERS) {
            throw new RespException("INVALIDOBJ Corrupted HLL object detected");
        }
    }

    private boolean raise(int index, int value) {
        boolean rises = value > registers[index];
        registers[index] = (byte) Math.max(value, registers[index]);
        return rises;
    }

    private static int indexOf(long hash) {
        return (int) hash & REGISTERS - 1;
    }

    private static int rankOf(long hash) {
        return Long.numberOfTrailingZeros(hash >>> INDEX_BITS | 1L << RANK_MAX - 1) + 1;
    }

    /** Returns the number of zero registers from this one on. A sparse HyperLogLog has few others. */
    private int zerosFrom(int index) {
        int zeros = Arrays.mismatch(registers, index, REGISTERS, ZEROS, index, REGISTERS);
        return zeros < 0 ? REGISTERS - index : zeros;
    }

    long count() {
        return estimate(histogram());
    }

    /** A sparse HyperLogLog is counted without its many zero registers. */
    static long count(byte[] stored) throws RespException {
        if (isDense(stored)) {
            HyperLogLog decoded = new HyperLogLog();
            decoded.mergeDense(stored);
            return decoded.count();
        }
        int[] histogram = new int[Long.SIZE];
        histogram[0] = REGISTERS;
        forEachSparse(stored, (index, value) -> {
            histogram[0]--;
            histogram[value]++;
        });
        return estimate(histogram);
    }

    /** Estimates the cardinality with the improved estimator of Otmar Ertl (arXiv:1702.01284). */
    private static long estimate(int[] histogram) {
        double m = REGISTERS;
        double z = m * tau((m - histogram[RANK_MAX]) / m);
        for (int rank = RANK_MAX - 1; rank >= 1; rank--) {
            z = (z + histogram[rank]) / 2;
        }
        z += m * sigma(histogram[0] / m);
        return Math.round(m * m / (2 * StrictMath.log(2)) / z);
    }

    /** Counts in four separate tables, because each increment of a counter would otherwise wait for the previous one. */
    private int[] histogram() {
        int[] counts = new int[4 * Long.SIZE];
        for (int i = 0; i < REGISTERS; i += 4) {
            counts[registers[i] & 0x3f]++;
            counts[Long.SIZE + (registers[i + 1] & 0x3f)]++;
            counts[2 * Long.SIZE + (registers[i + 2] & 0x3f)]++;
            counts[3 * Long.SIZE + (registers[i + 3] & 0x3f)]++;
        }
        for (int i = Long.SIZE; i < counts.length; i++) {
            counts[i % Long.SIZE] += counts[i];
        }
        return counts;
    }

    private static double sigma(double fraction) {
        if (fraction == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = fraction;
        double sum = fraction;
        double previous = -1;
        for (double weight = 1; sum != previous; weight *= 2) {
            previous = sum;
            power *= power;
            sum += power * weight;
        }
        return sum;
    }

    private static double tau(double fraction) {
        if (fraction == 0 || fraction == 1) {
            return 0;
        }
        double root = fraction;
        double sum = 1 - fraction;
        double previous = -1;
        for (double weight = 0.5; sum != previous; weight /= 2) {
            previous = sum;
            root = Math.sqrt(root);
            sum -= (1 - root) * (1 - root) * weight;
        }
        return sum / 3;
    }

    byte[] encode() {
        ByteBuffer stored = ByteBuffer.allocate(DENSE_BYTES).put(MAGIC).put(4, (byte) 1);
        stored.put(HEADER_BYTES - 1, STALE).position(HEADER_BYTES);
        if (!hasDenseSource && encodeSparse(stored)) {
            return Arrays.copyOf(stored.array(), stored.position());
        }
        stored.put(4, (byte) 0);
        for (int i = 0; i < REGISTERS; i += 4) {
            int four = registers[i]
                    | registers[i + 1] << 6
                    | registers[i + 2] << 12
                    | registers[i + 3] << 18;
            putFour(stored.array(), HEADER_BYTES + i / 4 * 3, four);
        }
        return stored.array();
    }

    /** Returns false if the registers need the dense form. */
    private boolean encodeSparse(ByteBuffer stored) {
        int index = 0;
        while (index < REGISTERS
                && stored.position() <= SPARSE_BYTES_MAX
                && registers[index] <= SPARSE_VALUE_MAX) {
            int value = registers[index];
            int run = value == 0 ? zerosFrom(index) : 1;
            while (index + run < REGISTERS && registers[index + run] == value && run < 4) {
                run++;
            }
            if (value > 0) {
                stored.put((byte) (0x80 | value - 1 << 2 | run - 1));
            } else if (run <= 0x40) {
                stored.put((byte) (run - 1));
            } else {
                stored.putShort((short) (0x4000 | run - 1));
            }
            index += run;
        }
        return index == REGISTERS && stored.position() <= SPARSE_BYTES_MAX;
    }

    /** Austin Appleby's MurmurHash64A, with the seed that is part of Redis' format. */
    private static long murmur64a(byte[] bytes) {
        long multiplier = 0xc6a4a7935bd1e995L;
        ByteBuffer input = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        long hash = 0xadc83b19L ^ bytes.length * multiplier;
        while (input.remaining() >= Long.BYTES) {
            long word = input.getLong() * multiplier;
            hash = (hash ^ (word ^ word >>> 47) * multiplier) * multiplier;
        }
        if (input.hasRemaining()) {
            for (int shift = 0; input.hasRemaining(); shift += Byte.SIZE) {
                hash ^= (input.get() & 0xffL) << shift;
            }
            hash *= multiplier;
        }
        hash = (hash ^ hash >>> 47) * multiplier;
        return hash ^ hash >>> 47;
    }
}
