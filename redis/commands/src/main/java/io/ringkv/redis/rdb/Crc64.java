package io.ringkv.redis.rdb;

import io.ringkv.protocol.record.Bytes;

import java.util.zip.Checksum;

/** The checksum of RDB: CRC-64 with the Jones polynomial, reflected, without inversion. */
final class Crc64 implements Checksum {
    private static final long POLYNOMIAL = 0x95AC9329AC4BC9B5L;
    private static final int BYTE_VALUES = 256;

    /** Part n has the checksum of each byte that n zeros follow, so that eight bytes take one step. */
    private static final long[] TABLE = new long[Long.BYTES * BYTE_VALUES];

    static {
        for (int i = 0; i < TABLE.length; i++) {
            long remainder = i < BYTE_VALUES ? i : TABLE[i - BYTE_VALUES];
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
        int i = from;
        for (; i <= from + length - Long.BYTES; i += Long.BYTES) {
            long word = Long.reverseBytes(value) ^ Bytes.getLong(bytes, i);
            long next = 0;
            for (int part = 0; part < Long.BYTES; part++) {
                next ^= TABLE[part * BYTE_VALUES + (int) (word >>> Byte.SIZE * part & 0xFF)];
            }
            value = next;
        }
        for (; i < from + length; i++) {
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
