package io.ringkv.node.store.log.index;

import io.ringkv.node.store.log.segment.LittleEndian;

import java.nio.ByteBuffer;

/** Compares keys in arrays with keys in pages, eight bytes at a time. */
final class PageKeys {

    private PageKeys() {}

    /** Whether the page has the key's bytes at this offset. */
    static boolean equal(ByteBuffer page, int at, KeyRef key) {
        int end = key.from + key.length;
        int i = key.from;
        int inPage = at;
        for (; i + Long.BYTES <= end; i += Long.BYTES, inPage += Long.BYTES) {
            if (page.getLong(inPage) != LittleEndian.getLong(key.bytes, i)) {
                return false;
            }
        }
        for (; i < end; i++, inPage++) {
            if (page.get(inPage) != key.bytes[i]) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the first 63 bits after a key's prefix, padded with zeros. Among keys with this prefix, a smaller head means a smaller
     * key. The difference of two heads cannot overflow.
     */
    static long head(byte[] key, int prefixBytes) {
        int end = Math.min(key.length, prefixBytes + Long.BYTES);
        if (end >= Long.BYTES) {
            return headOf(LittleEndian.getLong(key, end - Long.BYTES), end - prefixBytes);
        }
        long word = 0;
        for (int i = 0; i < end; i++) {
            word = word >>> Byte.SIZE | (long) key[i] << Long.SIZE - Byte.SIZE;
        }
        return headOf(word, end - prefixBytes);
    }

    /** Like {@link #head(byte[], int)}, for a key with at least eight bytes of its page before it. */
    static long head(ByteBuffer page, int at, int length, int prefixBytes) {
        int end = Math.min(length, prefixBytes + Long.BYTES);
        return headOf(page.getLong(at + end - Long.BYTES), end - prefixBytes);
    }

    /** @param word eight bytes, of which this many at the end belong to the head */
    private static long headOf(long word, int bytes) {
        // Java cannot shift by 64 bits at once.
        int halfShift = (Long.BYTES - bytes) * Byte.SIZE / 2;
        return Long.reverseBytes(word) << halfShift << halfShift >>> 1;
    }

    /** Compares unsigned bytes. Returns a negative number if the page's key is the smaller one. */
    static int compare(ByteBuffer page, int at, int length, byte[] key) {
        int common = Math.min(length, key.length);
        int i = 0;
        for (; i + Long.BYTES <= common; i += Long.BYTES) {
            long inPage = page.getLong(at + i);
            long inKey = LittleEndian.getLong(key, i);
            if (inPage != inKey) {
                return Long.compareUnsigned(Long.reverseBytes(inPage), Long.reverseBytes(inKey));
            }
        }
        for (; i < common; i++) {
            int difference = (page.get(at + i) & 0xff) - (key[i] & 0xff);
            if (difference != 0) {
                return difference;
            }
        }
        return length - key.length;
    }
}
