package io.ringkv.redis.rdb;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes the numbers and strings of RDB, without compression. A failure is an {@link UncheckedIOException}. */
final class RdbOutput {
    /** That of Redis 7.0, the first with all counters of a stream. Every later Redis and Valkey reads it. */
    static final int VERSION = 10;

    private final OutputStream out;

    RdbOutput(OutputStream out) {
        this.out = out;
    }

    RdbOutput bytes(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    RdbOutput unsignedByte(int value) {
        return littleEndian(value, 1);
    }

    RdbOutput littleEndian(long number, int width) {
        byte[] bytes = new byte[width];
        for (int i = 0; i < width; i++) {
            bytes[i] = (byte) (number >>> Byte.SIZE * i);
        }
        return bytes(bytes);
    }

    RdbOutput bigEndian(long number, int width) {
        return littleEndian(Long.reverseBytes(number) >>> Long.SIZE - Byte.SIZE * width, width);
    }

    RdbOutput number(long number) {
        if (number >>> 6 == 0) {
            return bigEndian(number, 1);
        }
        if (number >>> 14 == 0) {
            return bigEndian(0x4000 | number, 2);
        }
        return number >>> Integer.SIZE == 0
                ? unsignedByte(RdbInput.LENGTH_32).bigEndian(number, Integer.BYTES)
                : unsignedByte(RdbInput.LENGTH_64).bigEndian(number, Long.BYTES);
    }

    RdbOutput string(byte[] string) {
        return number(string.length).bytes(string);
    }
}
