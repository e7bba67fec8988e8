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

    /** Compares unsigned bytes. Returns a negative number if the page's key is the smaller one. */
    static int compare(ByteBuffer page, int at, int length, byte[] key, int from, int keyLength) {
        int common = Math.min(length, keyLength);
        int i = 0;
        for (; i + Long.BYTES <= common; i += Long.BYTES) {
            long inPage = page.getLong(at + i);
            long inKey = LittleEndian.getLong(key, from + i);
            if (inPage != inKey) {
                return Long.compareUnsigned(Long.reverseBytes(inPage), Long.reverseBytes(inKey));
            }
        }
        for (; i < common; i++) {
            int difference = (page.get(at + i) & 0xff) - (key[from + i] & 0xff);
            if (difference != 0) {
                return difference;
            }
        }
        return length - keyLength;
    }
}
