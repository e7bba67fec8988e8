package io.ringkv.redis.bits;

import io.ringkv.model.value.Murmur64;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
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

    /** Splitting a run of zeros adds at most this much. */
    private static final int SPLIT_BYTES_MAX = 3;

    private static final int MAGIC = StringLimits.HYPERLOGLOG_MAGIC;
    private static final byte STALE = (byte) 0x80;
    private static final byte[] ZEROS = new byte[REGISTERS];
    private static final long TOP_BITS = 0x8080808080808080L;
    /** Part of Redis' format. */
    private static final long SEED = 0xadc83b19L;

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** A cursor over the runs of a sparse string. */
    private static final class Runs {
        private final ByteBuffer stored;
        int value;

        // The registers of the run, and its bytes
        int first;
        int end;
        int from;
        int to = HEADER_BYTES;

        Runs(ByteBuffer stored) {
            this.stored = stored;
        }

        boolean hasNext() {
            return end < REGISTERS || to < stored.limit();
        }

        void next() throws RespException {
            from = to;
            first = end;
            int code = nextByte();
            value = code < 0x80 ? 0 : (code >> 2 & 0x1f) + 1;
            end += 1
                    + (code >= 0x80
                            ? code & 3
                            : code < 0x40 ? code : (code & 0x3f) << 8 | nextByte());
            requireIntact(end <= REGISTERS);
        }

        private int nextByte() throws RespException {
            requireIntact(to < stored.limit());
            return stored.get(to++) & 0xff;
        }

        private static void requireIntact(boolean isIntact) throws RespException {
            if (!isIntact) {
                throw new RespException("INVALIDOBJ Corrupted HLL object detected");
            }
        }
    }

    private final byte[] registers = new byte[REGISTERS];
    private boolean hasDenseSource;

    /** Raises each register to that of a stored HyperLogLog. */
    void merge(ByteBuffer stored) throws RespException {
        if (isDense(stored)) {
            mergeDense(stored);
        } else {
            mergeSparse(stored);
        }
    }

    /** @throws RespException if the string is no HyperLogLog */
    private static boolean isDense(ByteBuffer stored) throws RespException {
        if (stored.limit() < HEADER_BYTES
                || stored.getInt(0) != MAGIC
                || stored.get(4) != 1 && (stored.get(4) != 0 || stored.limit() != DENSE_BYTES)) {
            throw new RespException("WRONGTYPE Key is not a valid HyperLogLog string value.");
        }
        return stored.get(4) == 0;
    }

    /**
     * Returns the string with these elements added; null if that changes nothing.
     *
     * @param stored null for a new HyperLogLog
     */
    static byte @Nullable [] add(@Nullable ByteBuffer stored, List<byte[]> elements)
            throws RespException {
        if (stored != null && isDense(stored)) {
            return addToDense(stored, elements);
        }
        return stored != null && elements.size() == 1
                ? addToSparse(stored, elements.get(0))
                : addToDecoded(stored, elements);
    }

    /** Splits the run of zeros that has the element's register. Only a value that may join its neighbours needs all registers. */
    private static byte @Nullable [] addToSparse(ByteBuffer stored, byte[] element)
            throws RespException {
        long hash = hash(element);
        int rank = rankOf(hash);
        Runs run = new Runs(stored);
        do {
            run.next();
        } while (run.end <= indexOf(hash));
        if (rank <= run.value) {
            return null;
        }
        int before = indexOf(hash) - run.first;
        int after = run.end - indexOf(hash) - 1;
        int lengthMax = stored.limit() + SPLIT_BYTES_MAX;
        if (run.value > 0
                || before == 0
                || after == 0
                || rank > SPARSE_VALUE_MAX
                || lengthMax > SPARSE_BYTES_MAX) {
            return addToDecoded(stored, List.of(element));
        }
        ByteBuffer changed = ByteBuffer.allocate(lengthMax).put(stored.slice(0, run.from));
        putRun(changed, 0, before);
        putRun(changed, rank, 1);
        putRun(changed, 0, after);
        changed.put(stored.slice(run.to, stored.limit() - run.to)).put(HEADER_BYTES - 1, STALE);
        return copyOf(changed.flip());
    }

    private static byte @Nullable [] addToDecoded(
            @Nullable ByteBuffer stored, List<byte[]> elements) throws RespException {
        HyperLogLog decoded = new HyperLogLog();
        if (stored != null) {
            decoded.merge(stored);
        }
        boolean changes = stored == null;
        for (byte[] element : elements) {
            long hash = hash(element);
            changes |= decoded.raise(indexOf(hash), rankOf(hash));
        }
        return changes ? decoded.encode() : null;
    }

    /** Decodes only the registers of the elements. */
    private static byte @Nullable [] addToDense(ByteBuffer stored, List<byte[]> elements) {
        byte[] changed = null;
        for (byte[] element : elements) {
            long hash = hash(element);
            int at = HEADER_BYTES + indexOf(hash) / 4 * 3;
            int shift = indexOf(hash) % 4 * 6;
            int four = getFour(changed == null ? stored : ByteBuffer.wrap(changed), at);
            if (rankOf(hash) > (four >> shift & 0x3f)) {
                changed = changed == null ? copyOf(stored) : changed;
                changed[HEADER_BYTES - 1] |= STALE;
                putFour(changed, at, four & ~(0x3f << shift) | rankOf(hash) << shift);
            }
        }
        return changed;
    }

    /** Four dense registers take three bytes. */
    private static int getFour(ByteBuffer stored, int at) {
        return Integer.reverseBytes(stored.getInt(at - 1)) >>> Byte.SIZE;
    }

    private static byte[] copyOf(ByteBuffer stored) {
        byte[] copy = new byte[stored.limit()];
        stored.get(0, copy);
        return copy;
    }

    private static void putFour(byte[] stored, int at, int four) {
        stored[at] = (byte) four;
        stored[at + 1] = (byte) (four >> 8);
        stored[at + 2] = (byte) (four >> 16);
    }

    /** Works on eight registers at a time, which take six stored bytes. */
    private void mergeDense(ByteBuffer stored) {
        hasDenseSource = true;
        for (int index = 0, at = HEADER_BYTES; index < REGISTERS; index += 8, at += 6) {
            // Reading two bytes early keeps the last read within the string.
            long theirs = unpack(Long.reverseBytes(stored.getLong(at - 2)) >>> 16);
            long own = (long) LONGS.get(registers, index);
            // The top bit of a byte survives the subtraction if its own register is not smaller.
            long keepsOwn = ((((own | TOP_BITS) - theirs) & TOP_BITS) >>> 7) * 0xff;
            LONGS.set(registers, index, own & keepsOwn | theirs & ~keepsOwn);
        }
    }

    /** Gives each of eight registers a byte. */
    private static long unpack(long packed) {
        long fours = packed & 0xffffffL | packed >>> 24 << 32;
        long pairs = fours & 0x00000fff00000fffL | (fours & 0x00fff00000fff000L) << 4;
        return pairs & 0x003f003f003f003fL | (pairs & 0x0fc00fc00fc00fc0L) << 2;
    }

    private static long pack(long bytes) {
        long pairs = bytes & 0x003f003f003f003fL | bytes >>> 2 & 0x0fc00fc00fc00fc0L;
        long fours = pairs & 0x00000fff00000fffL | pairs >>> 4 & 0x00fff00000fff000L;
        return fours & 0xffffffL | fours >>> 32 << 24;
    }

    private void mergeSparse(ByteBuffer stored) throws RespException {
        for (Runs run = new Runs(stored); run.hasNext(); ) {
            run.next();
            for (int index = run.first; run.value > 0 && index < run.end; index++) {
                raise(index, run.value);
            }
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
    static long count(ByteBuffer stored) throws RespException {
        if (isDense(stored)) {
            HyperLogLog decoded = new HyperLogLog();
            decoded.mergeDense(stored);
            return decoded.count();
        }
        int[] histogram = new int[Long.SIZE];
        for (Runs run = new Runs(stored); run.hasNext(); ) {
            run.next();
            histogram[run.value] += run.end - run.first;
        }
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
        ByteBuffer stored = ByteBuffer.allocate(DENSE_BYTES).putInt(MAGIC).put(4, (byte) 1);
        stored.put(HEADER_BYTES - 1, STALE).position(HEADER_BYTES);
        if (!hasDenseSource && encodeSparse(stored)) {
            return Arrays.copyOf(stored.array(), stored.position());
        }
        stored.put(4, (byte) 0);
        byte[] dense = stored.array();
        // Each write starts two bytes early, and repeats those.
        long last = (long) LONGS.get(dense, HEADER_BYTES - Long.BYTES);
        for (int index = 0, at = HEADER_BYTES; index < REGISTERS; index += 8, at += 6) {
            last = last >>> 48 | pack((long) LONGS.get(registers, index)) << 16;
            LONGS.set(dense, at - 2, last);
        }
        return dense;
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
            putRun(stored, value, run);
            index += run;
        }
        return index == REGISTERS && stored.position() <= SPARSE_BYTES_MAX;
    }

    private static void putRun(ByteBuffer stored, int value, int length) {
        if (value > 0) {
            stored.put((byte) (0x80 | value - 1 << 2 | length - 1));
        } else if (length <= 0x40) {
            stored.put((byte) (length - 1));
        } else {
            stored.putShort((short) (0x4000 | length - 1));
        }
    }

    private static long hash(byte[] element) {
        return Murmur64.hash(element, SEED);
    }
}
