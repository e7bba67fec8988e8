package io.ringkv.redis.collection;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.KeyDiff;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.redis.tree.Steps;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A string that is read and written in parts. A flat one is the value of its key's row. A paged one has a head there, with
 * two trees: one whose only value is the length, in four bytes, and an {@link ExtentTree}.
 */
public final class StringValue {
    private static final int BYTES_PER_STEP = 1_024;

    private final PageBuffer pages;

    /** Until the first change, this is a part of the key's row. */
    private ByteBuffer flat = ByteBuffer.wrap(Entry.empty());

    private boolean ownsFlat;
    private @Nullable Head head;
    private int length;

    /** @param row null for a new, empty string */
    public StringValue(PageBuffer pages, @Nullable Row row) {
        this.pages = pages;
        if (row != null && row.hasPages()) {
            head = new Head(pages, row);
            length = Bytes.getInt(head.tree(0).at(0).value(), 0);
        } else if (row != null) {
            pages.spend(row.valueBytes() / BYTES_PER_STEP);
            flat = row.valueBuffer().slice();
            length = row.valueBytes();
        }
    }

    /** Returns the length of a row's string, without reading a page. */
    public static int lengthOf(Row row) {
        return row.hasPages()
                ? new StringValue(new PageBuffer(id -> null), row).length
                : row.valueBytes();
    }

    /** Returns the string of a row; null if it holds none, or a paged one that is longer than this. */
    public static byte @Nullable [] whole(Row row, PageReader pages, int bytesMax) {
        if (!row.holdsPagedString()) {
            return row.type() == ValueType.STRING ? row.value() : null;
        }
        StringValue value = new StringValue(new PageBuffer(pages), row);
        return value.length > bytesMax ? null : value.read(0, value.length);
    }

    public int length() {
        return length;
    }

    public boolean isPaged() {
        return head != null;
    }

    private ExtentTree tree() {
        return new ExtentTree(Objects.requireNonNull(head).tree(1), pages);
    }

    /** Returns the stored parts of a range, in order; all other bytes are zero. The first one may be empty. */
    public Iterable<ExtentView> extents(int from, int to) {
        return isPaged()
                ? Iterables.map(tree().around(from, to), extent -> extent.within(from, to))
                : List.of(new ExtentView(0, flat).within(from, to));
    }

    /** Returns the first offset from this one on whose byte is stored; {@link Integer#MAX_VALUE} if there is none. */
    public int skipHole(int from) {
        return isPaged() ? tree().skipHole(from) : from < length ? from : Integer.MAX_VALUE;
    }

    /** Returns a copy of a range, with zeros beyond the end of the string. */
    public byte[] read(int from, int to) {
        Extent range = new Extent(from, new byte[to - from]);
        extents(from, to).forEach(extent -> extent.copyTo(range));
        return range.bytes();
    }

    /** Passes on the ranges that may differ from an older version, which is not longer. Both versions must be paged. */
    Steps changesSince(
            StringValue older, Predicate<PageId> isUnchanged, Consumer<Extent> listener) {
        return new KeyDiff(
                older.tree().tree(), tree().tree(), isUnchanged, (key, before, after) -> {
                    int offset = Bytes.getInt(key, 0);
                    int end = offset
                            + Math.max(
                                    before == null ? 0 : before.length,
                                    after == null ? 0 : after.length);
                    int from = offset;
                    if (before != null && after != null && before.length == after.length) {
                        from += Arrays.mismatch(before, after);
                        while (before[end - offset - 1] == after[end - offset - 1]) {
                            end--;
                        }
                    }
                    listener.accept(new Extent(from, read(from, end)));
                });
    }

    /** Prepares for writes: pads the string with zeros to at least this length, and pages it if it is long. */
    public void extend(int lengthMin, StringLimits limits) {
        length = Math.max(length, lengthMin);
        if (head == null && limits.pagesEdited(length)) {
            head = new Head(pages, null);
            write(0, new ExtentView(0, flat).copy().bytes());
            flat = ByteBuffer.wrap(Entry.empty());
        }
        if (head != null) {
            head.tree(0).put(Entry.empty(), ExtentTree.key(length));
        } else if (length > flat.limit() || !ownsFlat) {
            flat = ByteBuffer.wrap(read(0, length));
            ownsFlat = true;
        }
    }

    /** The string must have been {@linkplain #extend extended} to hold the bytes. */
    public void write(int offset, byte[] bytes) {
        if (isPaged()) {
            pages.spend(bytes.length / BYTES_PER_STEP);
            tree().write(new Extent(offset, bytes));
        } else {
            flat.put(offset, bytes);
        }
    }

    /** The string must have been {@linkplain #extend extended}. */
    public StoredValue encode() {
        return new StoredValue(
                ValueType.STRING, head == null ? flat.array() : head.encode(), isPaged());
    }
}
