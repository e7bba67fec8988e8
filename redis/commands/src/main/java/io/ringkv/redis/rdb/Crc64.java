package io.ringkv.redis.rdb;

import java.util.zip.Checksum;

/** The checksum of RDB: CRC-64 with the Jones polynomial, reflected, without inversion. */
final class Crc64 implements Checksum {
    private static final long POLYNOMIAL = 0x95AC9329AC4BC9B5L;
    private static final long[] TABLE = new long[256];

    static {
        for (int i = 0; i < TABLE.length; i++) {
            long remainder = i;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                remainder = (remainder >>> 1) ^ ((remainder & 1) * POLYNOMIAL);
            }
            TABLE[i] = remainder;
        }
    }

    private long value;

    @Override
    public void update(int next) {
        value = TABLE[((int) value ^ next) & 0xFF] ^ (value >>> Byte.SIZE);
    }

    @Override
    public void update(byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            update(bytes[i]);
        }
    }

    @Override
    public long getValue() {
        return value;
    }

    @Override
    public void reset() {
        value = 0;
    }
}
