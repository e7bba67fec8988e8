package io.ringkv.redis.collection;

import io.ringkv.model.value.Extent;

import java.nio.ByteBuffer;

/**
 * An {@link Extent} whose bytes are still in their page or row. It is valid until the string changes.
 *
 * @param bytes a slice, which must not be changed
 */
public record ExtentView(int offset, ByteBuffer bytes) {
    public int length() {
        return bytes.limit();
    }

    public int end() {
        return offset + length();
    }

    /** Returns the part between these offsets of the string, which may be empty. */
    ExtentView within(int from, int to) {
        int start = Math.min(end(), Math.max(offset, from));
        return new ExtentView(
                start, bytes.slice(start - offset, Math.max(0, Math.min(end(), to) - start)));
    }

    public Extent copy() {
        Extent copy = new Extent(offset, new byte[length()]);
        copyTo(copy);
        return copy;
    }

    /** The target must cover this extent, unless that is empty. */
    void copyTo(Extent target) {
        if (length() > 0) {
            bytes.get(0, target.bytes(), offset - target.offset(), length());
        }
    }
}
