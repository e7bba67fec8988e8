package io.ringkv.redis.rdb;

/** Decompresses LZF: a sequence of literal runs and of references to earlier output. */
final class Lzf {
    /** A reference of three bytes expands to 264. */
    static final int RATIO_MAX = 88;

    private static final String PART = "a compressed string";
    private static final int LONG_REFERENCE = 7;

    private Lzf() {}

    static byte[] decompress(byte[] in, int length) throws RdbException {
        byte[] out = new byte[length];
        int read = 0;
        int written = 0;
        while (read < in.length) {
            int control = in[read++] & 0xFF;
            int run = control >>> 5;
            if (run == 0) {
                run = control + 1;
                RdbException.require(run <= in.length - read && run <= length - written, PART);
                System.arraycopy(in, read, out, written, run);
                read += run;
                written += run;
                continue;
            }
            RdbException.require(in.length - read >= (run == LONG_REFERENCE ? 2 : 1), PART);
            run += 2 + (run == LONG_REFERENCE ? in[read++] & 0xFF : 0);
            int distance = 1 + ((control & 0x1F) << 8 | in[read++] & 0xFF);
            RdbException.require(distance <= written && run <= length - written, PART);
            // Byte by byte, because a reference may overlap its own output.
            for (int end = written + run; written < end; written++) {
                out[written] = out[written - distance];
            }
        }
        RdbException.require(written == length, PART);
        return out;
    }
}
