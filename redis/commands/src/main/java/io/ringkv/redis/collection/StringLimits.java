package io.ringkv.redis.collection;

import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;

/**
 * How long a string may be, and from which length on it is stored in pages.
 */
public record StringLimits(Limits protocol, int pageBytes) {
    /** A value that is written whole is usually read whole, for which one row is fastest. */
    private static final int WHOLE_FLAT_PAGES_MAX = 1_024;

    private static final int EDITED_FLAT_PAGES_MAX = 8;

    /** The first bytes of a HyperLogLog. */
    public static final int HYPERLOGLOG_MAGIC = 'H' << 24 | 'Y' << 16 | 'L' << 8 | 'L';

    public int lengthMax() {
        return protocol.stringBytesMax();
    }

    /** Whether a string is paged when it is written whole. A sparse one then takes no more space than where it was copied from. */
    public boolean pagesWhole(byte[] value) {
        return pagesEdited(value.length)
                && (value.length > WHOLE_FLAT_PAGES_MAX * pageBytes
                        || new Extent(0, value).isSparse(ExtentTree.holeBytesMin(pageBytes)));
    }

    /** Whether a key is paged when its expiry is set, as it would be by an edit. One that has an expiry already is likely to get many more, like a session. */
    public boolean pagesOnExpire(Row row) {
        return pagesEdited(row.valueBytes())
                && row.expiryMs() != Row.NEVER
                && row.type() == ValueType.STRING
                && !row.hasPages()
                && !isHyperLogLog(row);
    }

    /** Each change writes it whole, so it would alternate between the two forms if its expiry is refreshed too. */
    private static boolean isHyperLogLog(Row string) {
        return string.valueBuffer().getInt() == HYPERLOGLOG_MAGIC;
    }

    /** Whether a string of this length is paged when a part of it is written. */
    public boolean pagesEdited(long length) {
        return length > (long) EDITED_FLAT_PAGES_MAX * pageBytes;
    }
}
