package io.ringkv.redis.rdb;

import io.ringkv.model.value.Extent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;

/** LZF: a sequence of literal runs and of references to earlier output. */
final class Lzf {
    /** A reference of three bytes expands to 264. */
    static final int RATIO_MAX = 88;

    private static final String PART = "a compressed string";
    private static final int LONG_REFERENCE = 7;
    private static final int LONG_RUN_MIN = LONG_REFERENCE + 2;
    private static final int RUN_MAX = LONG_RUN_MIN + 255;
    private static final int LITERAL_MAX = 32;
    private static final int DISTANCE_MAX = 8 << 10;

    private Lzf() {}

    /** Reads the stored bytes, and passes on their output piece by piece. */
    static void decompress(RdbInput in, long stored, int length, Consumer<Extent> pieces)
            throws IOException {
        long end = in.position() + stored;
        byte[] out = new byte[Math.min(length, RdbInput.PIECE_BYTES + DISTANCE_MAX + RUN_MAX)];
        int passed = 0;
        int written = 0;
        while (in.position() < end) {
            written += expand(in, out, written, length - passed - written);
            if (written > RdbInput.PIECE_BYTES + DISTANCE_MAX) {
                pieces.accept(new Extent(passed, Arrays.copyOf(out, RdbInput.PIECE_BYTES)));
                passed += RdbInput.PIECE_BYTES;
                written -= RdbInput.PIECE_BYTES;
                System.arraycopy(out, RdbInput.PIECE_BYTES, out, 0, written);
            }
        }
        RdbException.require(in.position() == end && passed + written == length, PART);
        pieces.accept(new Extent(passed, Arrays.copyOf(out, written)));
    }

    /** Reads one run, and returns its length. */
    private static int expand(RdbInput in, byte[] out, int at, int runMax) throws IOException {
        int control = in.unsignedByte();
        int run = control >>> 5;
        if (run == 0) {
            RdbException.require(control < runMax, PART);
            System.arraycopy(in.bytes(control + 1), 0, out, at, control + 1);
            return control + 1;
        }
        run += 2 + (run == LONG_REFERENCE ? in.unsignedByte() : 0);
        int distance = 1 + ((control & 0x1F) << 8 | in.unsignedByte());
        RdbException.require(distance <= at && run <= runMax, PART);
        // A reference may overlap its own output, of which each copy doubles what the next can use.
        for (int done = 0; done < run; done += distance + done) {
            System.arraycopy(
                    out, at - distance, out, at + done, Math.min(run - done, distance + done));
        }
        return run;
    }

    /** Encodes a hole and the bytes after it. Only the hole gets shorter. */
    static byte[] compress(int zeros, byte[] bytes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int left = zeros;
        if (left > 0) {
            literals(new byte[1], out);
            left--;
        }
        while (left >= LONG_RUN_MIN) {
            int run = Math.min(left, RUN_MAX);
            out.writeBytes(
                    new byte[] {(byte) (LONG_REFERENCE << 5), (byte) (run - LONG_RUN_MIN), 0});
            left -= run;
        }
        literals(new byte[left], out);
        literals(bytes, out);
        return out.toByteArray();
    }

    private static void literals(byte[] bytes, ByteArrayOutputStream out) {
        for (int at = 0; at < bytes.length; at += LITERAL_MAX) {
            int run = Math.min(LITERAL_MAX, bytes.length - at);
            out.write(run - 1);
            out.write(bytes, at, run);
        }
    }
}
