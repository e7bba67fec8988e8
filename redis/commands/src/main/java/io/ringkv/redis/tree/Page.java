package io.ringkv.redis.tree;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One node of a tree. It is edited in its stored form, so that a small change does not decode and encode every entry.
 *
 * <pre>
 *   level 1 | entries: key length, key, value length, value
 * </pre>
 *
 * Leaves have level 0. In an inner page, a key is a lower bound for the keys of a child, and a value is
 * {@code number of elements 4 | page id}. The first key of an inner page is not used.
 */
public final class Page implements PageContent {
    static final byte[] EMPTY = {};

    private static final int CACHE_LINE_BYTES = 64;
    private static final int PREFETCHED_BYTES_MAX = 1_280;
    private static final int PREFETCHED_ENTRIES_MAX = 128;
    private static final int SPARE_BYTES = 64;
    private static final int SPARE_ENTRIES = 4;

    /** The count of a child, the reference to it, and what remains of it once it is evicted. */
    private static final int CHILD_BYTES = 32;

    private static final int SPARE_BYTES_MAX = 256;
    private static final int ENTRY_BYTES_EXPECTED = 12;
    private static final int ENTRIES_EXPECTED_MAX = 128;

    /** Null for a root, and for a new page until it is linked into its tree. */
    @Nullable
    PageId id;

    // For the PageBuffer and its table
    @Nullable
    Page next;

    boolean isChanged;

    private final int level;

    /** The page is a part of this array. A changed page leaves space for the header and the checksum of its row. */
    private byte[] bytes;

    /** Where each entry starts, and where the last one ends. */
    private int[] offsets;

    private int size;

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetchSink;

    /** In an inner page, the number of elements below each entry; null until they are needed after a change. */
    private int @Nullable [] counts;

    /** In an inner page, the children that have been found in the cache. All copies with the same children share the array. */
    private @Nullable CachedPage @Nullable [] cachedChildren;

    /** Null unless this is a cached page, or a copy that has kept its id. */
    @Nullable
    CachedPage origin;

    /** Whether the arrays belong to someone else, and must be copied before the first change. */
    private boolean isShared = true;

    Page(int level) {
        this(new byte[] {(byte) level});
    }

    public Page(byte[] content) {
        this(content, 0, content.length);
    }

    private Page(byte[] content, int from, int to) {
        bytes = content;
        level = content[from];
        int[] starts =
                new int[Math.min(ENTRIES_EXPECTED_MAX, (to - from) / ENTRY_BYTES_EXPECTED) + 2];
        int count = 0;
        int at = from + 1;
        while (at < to) {
            starts = count + 2 < starts.length
                    ? starts
                    : Arrays.copyOf(starts, starts.length * 3 / 2 + 1);
            starts[count++] = at;
            at = skip(content, skip(content, at));
        }
        starts[count] = at;
        offsets = starts;
        size = count;
        counts = isLeaf() ? null : counts();
    }

    /** Makes a copy that shares its arrays until it is changed. Until then, it is valid only while the original is unchanged. */
    Page(Page original) {
        level = original.level;
        bytes = original.bytes;
        offsets = original.offsets;
        size = original.size;
        counts = original.counts;
        cachedChildren = original.cachedChildren;
        origin = original.origin;
    }

    @Override
    public Page copy() {
        isShared = true;
        return new Page(this);
    }

    /** Returns null unless the row holds a page. Each row is decoded only once. */
    public static @Nullable Page of(@Nullable Row row) {
        return row == null || !row.isPage()
                ? null
                : new Page(row.decoded(Page.class, Page::decode));
    }

    /** Whether the row of a key, or of a tree's page, is a page that has children. */
    public static boolean isInner(Row row) {
        return row.isPage() && row.bytes()[row.valueOffset()] > 0;
    }

    static Page decode(Row row) {
        return decode(row.bytes(), row.valueOffset(), row.valueOffset() + row.valueBytes());
    }

    /** Returns a page for many readers, which must not change it. */
    static Page decode(byte[] content, int from, int to) {
        Page page = new Page(content, from, to);
        page.cachedChildren = page.isLeaf() ? null : new CachedPage[page.size];
        return page;
    }

    /** Returns the newest stored version of a child, which must not be changed; null if it has to be looked up. */
    @Nullable
    Page cachedChild(int index) {
        CachedPage child = cachedChildren == null ? null : cachedChildren[index];
        return child == null ? null : child.current();
    }

    void rememberChild(int index, Page child) {
        if (cachedChildren != null) {
            cachedChildren[index] = child.origin;
        }
    }

    /** Returns the stored version of this page; null unless it was read from a cache, and is still there. */
    public @Nullable CachedPage cachedOriginal() {
        return origin == null || origin.current() == null ? null : origin;
    }

    /** Becomes a copy of a row's page, in the arrays that it has if those fit. */
    void overwriteWith(Page newer) {
        int length = newer.rowLength();
        if (isShared || length > bytes.length || length + 4 * SPARE_BYTES_MAX < bytes.length) {
            bytes = new byte[length + SPARE_BYTES_MAX / 2];
        }
        if (isShared || newer.size >= offsets.length) {
            offsets = new int[newer.size + 2 * SPARE_ENTRIES];
        }
        isShared = false;
        size = newer.size;
        System.arraycopy(newer.bytes, 0, bytes, 0, length);
        System.arraycopy(newer.offsets, 0, offsets, 0, size + 1);
        if (!isLeaf()) {
            counts = newer.counts();
            cachedChildren =
                    newer.cachedChildren == cachedChildren ? cachedChildren : new CachedPage[size];
        }
    }

    byte[] bytes() {
        return bytes;
    }

    int rowLength() {
        return Row.PAGE_HEADER_BYTES + length() + Row.CHECKSUM_BYTES;
    }

    long memoryBytes() {
        return bytes.length
                + (long) Integer.BYTES * offsets.length
                + (isLeaf() ? 0L : (long) CHILD_BYTES * size);
    }

    /** The row takes over the page's array, and keeps the page as its decoded form. */
    @Override
    public Row toRow(int slot, byte[] key, Version version) {
        prepareChange();
        bytes = bytes.length == rowLength() ? bytes : Arrays.copyOf(bytes, rowLength());
        Row row = Row.pageInPlace(slot, key, version, bytes);
        Page unused = row.decoded(Page.class, any -> copy());
        return row;
    }

    /** Returns the pages that a stored page refers to; none for a leaf. */
    public static List<PageId> childrenOf(byte[] content) {
        return content[0] == 0 ? List.of() : new Page(content).children();
    }

    List<PageId> children() {
        List<PageId> children = new ArrayList<>();
        for (int i = 0; i < size && !isLeaf(); i++) {
            children.add(childId(i));
        }
        return children;
    }

    int level() {
        return level;
    }

    public boolean isLeaf() {
        return level == 0;
    }

    /** Returns the number of entries. */
    int size() {
        return size;
    }

    @Override
    public int length() {
        return lengthBefore(size);
    }

    private int start() {
        return offsets[0] - 1;
    }

    /** Returns the number of elements in the subtree. */
    long count() {
        return countBefore(size);
    }

    long countBefore(int index) {
        if (isLeaf()) {
            return index;
        }
        int[] below = counts();
        long count = 0;
        for (int i = 0; i < index; i++) {
            count += Integer.toUnsignedLong(below[i]);
        }
        return count;
    }

    long childCount(int index) {
        return Integer.toUnsignedLong(counts()[index]);
    }

    private int[] counts() {
        if (counts == null) {
            counts = new int[size];
            for (int i = 0; i < size; i++) {
                counts[i] = Bytes.getInt(bytes, valueAt(i));
            }
        }
        return counts;
    }

    PageId childId(int index) {
        return PageId.decode(bytes, valueAt(index) + Integer.BYTES);
    }

    byte[] key(int index) {
        int from = Varints.skip(bytes, offsets[index]);
        return slice(bytes, from, skip(offsets[index]));
    }

    byte[] value(int index) {
        return slice(bytes, valueAt(index), offsets[index + 1]);
    }

    boolean hasValue(int index, byte[] value) {
        return Arrays.equals(bytes, valueAt(index), offsets[index + 1], value, 0, value.length);
    }

    <T> T read(int index, EntryReader<T> reader) {
        int keyTo = skip(offsets[index]);
        return reader.read(
                bytes,
                Varints.skip(bytes, offsets[index]),
                keyTo,
                Varints.skip(bytes, keyTo),
                offsets[index + 1]);
    }

    int entryBytes(int index) {
        return offsets[index + 1] - offsets[index];
    }

    static int entryBytes(byte[] key, byte[] value) {
        return Varints.length(key.length)
                + key.length
                + Varints.length(value.length)
                + value.length;
    }

    boolean hasKey(int index, byte[] key) {
        int at = offsets[index];
        return Arrays.equals(bytes, Varints.skip(bytes, at), skip(at), key, 0, key.length);
    }

    /** @param prefix the first eight bytes of the key */
    private int compareKey(int index, byte[] key, long prefix) {
        int at = offsets[index];
        int common = Math.min(bytes[at], key.length);
        // Keys start with a hash or a score, so their first bytes nearly always decide.
        if (common > 0 && at + Long.BYTES < bytes.length) {
            int unusedBits = Byte.SIZE * Math.max(0, Long.BYTES - common);
            int order = Long.compareUnsigned(
                    Bytes.getLong(bytes, at + 1) >>> unusedBits, prefix >>> unusedBits);
            if (order != 0) {
                return order;
            }
        }
        return Arrays.compareUnsigned(bytes, Varints.skip(bytes, at), skip(at), key, 0, key.length);
    }

    /** Returns the first entry whose key, without its first bytes, equals this text; -1 if there is none. */
    int indexOfKey(int prefixLength, byte[] text) {
        int keyLength = prefixLength + text.length;
        int textAt = Varints.length(keyLength) + prefixLength;
        int last = text.length - 1;
        for (int i = 0; i < size; i++) {
            int from = offsets[i] + textAt;
            // Similar names differ in their last byte, which saves most comparisons.
            if (Varints.get(bytes, offsets[i]) == keyLength
                    && (last < 0 || bytes[from + last] == text[last])
                    && Arrays.equals(bytes, from, from + text.length, text, 0, text.length)) {
                return i;
            }
        }
        return -1;
    }

    /** In a leaf, returns the first entry whose key is not smaller. In an inner page, returns the key's child. */
    int search(byte[] key) {
        boolean isLeaf = isLeaf();
        int low = isLeaf ? 0 : 1;
        int high = size;
        if (level <= 1) {
            prefetchForSearch();
        }
        long prefix =
                Bytes.getLong(key.length < Long.BYTES ? Arrays.copyOf(key, Long.BYTES) : key, 0);
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compareKey(middle, key, prefix);
            if (order < 0 || order == 0 && !isLeaf) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return isLeaf ? low : low - 1;
    }

    /** Each step of a binary search would wait for cache misses of its own, whereas these overlap. */
    private void prefetchForSearch() {
        int read = offsets[size];
        for (int i = 0;
                i < Math.min(size, PREFETCHED_ENTRIES_MAX);
                i += CACHE_LINE_BYTES / Integer.BYTES) {
            read += offsets[i];
        }
        for (int at = 0;
                at < Math.min(bytes.length, PREFETCHED_BYTES_MAX);
                at += CACHE_LINE_BYTES) {
            read += bytes[at];
        }
        prefetchSink = read;
    }

    /** Loads what writing this page needs first, of itself and of the version that it replaces. */
    void prefetchForWrite() {
        Page replaced = origin == null ? null : origin.current();
        prefetchSink = length() + (replaced == null ? 0 : replaced.length() + replaced.bytes[0]);
    }

    void insert(int index, byte[] key, byte[] value) {
        replace(index, index, key, value);
    }

    void setValue(int index, byte[] value) {
        if (offsets[index + 1] - valueAt(index) == value.length && isLeaf()) {
            prepareChange();
            System.arraycopy(value, 0, bytes, valueAt(index), value.length);
        } else {
            replace(index, index + 1, key(index), value);
        }
    }

    void remove(int from, int to) {
        resize(from, to, 0, 0);
    }

    /** Makes an entry refer to a child. Returns false if it did so already, with the same count. */
    boolean link(int index, PageId child, long count) {
        int at = valueAt(index);
        boolean isSameChild = at < offsets[index + 1] && child.isAt(bytes, at + Integer.BYTES);
        if (isSameChild && Bytes.getInt(bytes, at) == (int) count) {
            return false;
        }
        if (!isSameChild) {
            byte[] value = new byte[Integer.BYTES + child.length()];
            child.encode(value, Integer.BYTES);
            setValue(index, value);
        }
        prepareChange();
        Bytes.putInt(bytes, valueAt(index), (int) count);
        if (counts != null) {
            counts[index] = (int) count;
        }
        return true;
    }

    /** Returns the entry nearest to the middle of the bytes, leaving at least this many entries on each side. */
    int middle(int entriesMin) {
        int index = entriesMin;
        while (index < size - entriesMin
                && lengthBefore(index) + lengthBefore(index + 1) < length()) {
            index++;
        }
        return index;
    }

    /** Returns the number of bytes of the entries before this one. */
    int lengthBefore(int index) {
        return offsets[index] - start();
    }

    /** Returns the shortest key that separates this entry from the previous one. */
    byte[] separatorBefore(int index) {
        return isLeaf() ? separator(key(index - 1), key(index)) : key(index);
    }

    static byte[] separator(byte[] previous, byte[] key) {
        int common = Arrays.mismatch(previous, key);
        return common < 0 ? key : Arrays.copyOf(key, common + 1);
    }

    /** Moves the entries from this one on to a new page. */
    Page splitAt(int index) {
        Page right = new Page(level());
        right.append(this, index, EMPTY);
        remove(index, size);
        if (bytes.length > length() + 16 * SPARE_BYTES) {
            bytes = Arrays.copyOf(bytes, rowLength());
        }
        return right;
    }

    /** Appends the entries of another page, from an index on. In an inner page the first one gets this key. */
    void append(Page other, int from, byte[] separator) {
        int first = from;
        if (!isLeaf()) {
            insert(size, separator, other.value(first++));
        }
        int index = size;
        int start = other.offsets[first];
        int length = other.offsets[other.size] - start;
        int at = resize(index, index, other.size - first, length);
        System.arraycopy(other.bytes, start, bytes, at, length);
        for (int i = first; i < other.size; i++) {
            offsets[index++] = other.offsets[i] - start + at;
        }
    }

    public byte[] encode() {
        return Arrays.copyOfRange(bytes, start(), offsets[size]);
    }

    /** Returns the position after the page. */
    int encode(byte[] to, int at) {
        System.arraycopy(bytes, start(), to, at, length());
        return at + length();
    }

    private void replace(int from, int to, byte[] key, byte[] value) {
        int at = resize(from, to, 1, entryBytes(key, value));
        put(put(at, key), value);
    }

    private int put(int at, byte[] text) {
        int start = Varints.put(bytes, at, text.length);
        System.arraycopy(text, 0, bytes, start, text.length);
        return start + text.length;
    }

    /** Replaces entries by a gap for new ones, and returns where the gap starts. */
    private int resize(int from, int to, int entries, int gapBytes) {
        int shift = offsets[from] + gapBytes - offsets[to];
        counts = null;
        cachedChildren = null;
        moveEntries(from, to, shift);
        int start = offsets[from];
        int newSize = size - (to - from) + entries;
        growOffsets(newSize);
        System.arraycopy(offsets, to, offsets, from + entries, size - to + 1);
        size = newSize;
        for (int i = from + entries; i <= size; i++) {
            offsets[i] += shift;
        }
        offsets[from] = start;
        return start;
    }

    private void prepareChange() {
        if (isShared) {
            moveEntries(size, size, 0);
        }
    }

    /** Keeps the bytes before one entry, and shifts those from another one on. Afterwards the page has arrays of its own. */
    private void moveEntries(int keptEnd, int firstMoved, int shift) {
        byte[] old = bytes;
        if (isShared || rowLength() + shift > bytes.length) {
            bytes = new byte[rowLength() + shift + spareBytes(shift)];
            System.arraycopy(old, start(), bytes, Row.PAGE_HEADER_BYTES, lengthBefore(keptEnd));
        }
        System.arraycopy(
                old,
                offsets[firstMoved],
                bytes,
                Row.PAGE_HEADER_BYTES + lengthBefore(firstMoved) + shift,
                offsets[size] - offsets[firstMoved]);
        ownOffsets();
    }

    /** Most pages are changed once, and then become a row of exactly their length. */
    private int spareBytes(int growth) {
        return isShared && id != null || growth > SPARE_BYTES_MAX
                ? 0
                : Math.max(SPARE_BYTES, isShared ? 0 : Math.min(length(), SPARE_BYTES_MAX));
    }

    private void ownOffsets() {
        if (!isShared) {
            return;
        }
        int shift = Row.PAGE_HEADER_BYTES - start();
        offsets = Arrays.copyOf(offsets, size + 2);
        for (int i = 0; shift != 0 && i <= size; i++) {
            offsets[i] += shift;
        }
        counts = counts == null ? null : counts.clone();
        isShared = false;
    }

    private void growOffsets(int entries) {
        if (entries >= offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * entries);
        }
    }

    private int valueAt(int index) {
        return Varints.skip(bytes, skip(offsets[index]));
    }

    /** Returns the position after the key or value whose length is stored here. */
    private int skip(int at) {
        return skip(bytes, at);
    }

    private static int skip(byte[] bytes, int at) {
        int first = bytes[at];
        return first >= 0 ? at + 1 + first : Varints.skip(bytes, at) + (int) Varints.get(bytes, at);
    }

    static byte[] slice(byte[] bytes, int from, int to) {
        return from == to ? EMPTY : Arrays.copyOfRange(bytes, from, to);
    }
}
