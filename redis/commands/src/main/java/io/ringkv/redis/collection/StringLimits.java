package io.ringkv.redis.collection;

import io.ringkv.protocol.Limits;

/**
 * How long a string may be, and from which length on it is stored in pages.
 *
 * @param mayPage whether the cluster's format has paged strings
 */
public record StringLimits(Limits protocol, int pageBytes, boolean mayPage) {
    /** A value that is written whole is usually read whole, for which one row is fastest. */
    private static final int WHOLE_FLAT_PAGES_MAX = 1_024;

    private static final int EDITED_FLAT_PAGES_MAX = 8;

    public int lengthMax() {
        return mayPage ? protocol.stringBytesMax() : protocol.valueBytesMax();
    }

    /** Whether a string of this length is paged when it is written whole. */
    public boolean pagesWhole(int length) {
        return mayPage && length > WHOLE_FLAT_PAGES_MAX * pageBytes;
    }

    /** Whether a string of this length is paged when a part of it is written. */
    public boolean pagesEdited(long length) {
        return mayPage && length > (long) EDITED_FLAT_PAGES_MAX * pageBytes;
    }
}
