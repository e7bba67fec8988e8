package io.ringkv.node.store.log.index;

import java.nio.ByteBuffer;

/**
 * A flyweight over one page of {@link OrderedKeys}. Its layout, with sizes in bytes, is {@code count 2 | offset of the
 * entries 2 | bytes of removed entries 2 | doublings of the size 2 | offsets 2 each, in key order | free | entries}, and each entry is
 * {@code slot 2 | key length 2 | key}.
 */
public final class KeyLeaf {
    static final int BYTES_MIN = 8 << 10;

    /** Space for three of the longest keys, so that a leaf of this size can always be split. */
    static final int BYTES_MAX = 64 << 10;

    private static final int ENTRIES_AT = 2;
    private static final int REMOVED_AT = 4;
    private static final int DOUBLINGS_AT = 6;
    private static final int OFFSETS_AT = 8;
    private static final int LENGTH_AT = 2;
    private static final int KEY_AT = 4;

    private final PageMemory memory;
    private ByteBuffer bytes = ByteBuffer.allocate(0);
    private int start;

    public KeyLeaf(PageMemory memory) {
        this.memory = memory;
    }

    public KeyLeaf at(int page) {
        bytes = memory.slab(page);
        start = PageMemory.offset(page);
        return this;
    }

    /** Points this object at a copy of a leaf. */
    public KeyLeaf at(ByteBuffer copy, int at) {
        bytes = copy;
        start = at;
        return this;
    }

    public void copyTo(byte[] copy, int at) {
        bytes.get(start, copy, at, size());
    }

    KeyLeaf clear(int page, int size) {
        at(page);
        bytes.putLong(start, 0);
        bytes.putShort(
                start + DOUBLINGS_AT, (short) Integer.numberOfTrailingZeros(size / BYTES_MIN));
        bytes.putShort(start + ENTRIES_AT, (short) end());
        return this;
    }

    public int size() {
        return BYTES_MIN << bytes.getShort(start + DOUBLINGS_AT);
    }

    /** An offset has 16 bits, so the largest leaf does not use its last byte. */
    private int end() {
        return Math.min(size(), BYTES_MAX - 1);
    }

    /** Returns the size of the smallest leaf that holds these entries. */
    int sizeFor(int from, int to) {
        int needed = OFFSETS_AT;
        for (int i = from; i < to; i++) {
            needed += 2 + KEY_AT + bytes.getShort(entry(i) + LENGTH_AT);
        }
        return Math.max(BYTES_MIN, 2 * Integer.highestOneBit(needed - 1));
    }

    public int count() {
        return bytes.getShort(start);
    }

    /** Returns the bytes of all entries with their offsets. */
    int usedBytes() {
        return end() - entriesStart() - removedBytes() + 2 * count();
    }

    private int entriesStart() {
        return bytes.getChar(start + ENTRIES_AT);
    }

    private int removedBytes() {
        return bytes.getChar(start + REMOVED_AT);
    }

    /** Returns the offset of an entry in the memory of its page. */
    int entry(int i) {
        return start + bytes.getChar(start + OFFSETS_AT + 2 * i);
    }

    int slot(int i) {
        return bytes.getShort(entry(i));
    }

    void slot(int i, int slot) {
        bytes.putShort(entry(i), (short) slot);
    }

    public byte[] key(int i) {
        byte[] key = new byte[bytes.getShort(entry(i) + LENGTH_AT)];
        bytes.get(entry(i) + KEY_AT, key);
        return key;
    }

    /** Returns a negative number if the key of this {@link #entry} is the smaller one. */
    int compare(int entry, byte[] key) {
        return PageKeys.compare(bytes, entry + KEY_AT, bytes.getShort(entry + LENGTH_AT), key);
    }

    /** Loads an {@link #entry} into the CPU cache. The result is meaningless. */
    int prefetch(int entry) {
        return bytes.get(entry + LENGTH_AT);
    }

    /** Like {@link PageKeys#head(byte[], int)}, for the key of this {@link #entry}. */
    long head(int entry, int prefixBytes) {
        return PageKeys.head(bytes, entry + KEY_AT, bytes.getShort(entry + LENGTH_AT), prefixBytes);
    }

    boolean fits(int keyLength) {
        return entriesStart() - KEY_AT - keyLength >= OFFSETS_AT + 2 * (count() + 1);
    }

    /** Whether the key would fit if the removed entries' bytes were free. */
    boolean wouldFit(int keyLength) {
        return OFFSETS_AT + usedBytes() + KEY_AT + keyLength + 2 <= end();
    }

    void insert(int i, int slot, byte[] key) {
        int entry = begin(i, KEY_AT + key.length);
        bytes.putShort(entry, (short) slot);
        bytes.putShort(entry + LENGTH_AT, (short) key.length);
        bytes.put(entry + KEY_AT, key);
    }

    /** Appends an entry of another leaf. */
    void append(KeyLeaf other, int i) {
        int source = other.entry(i);
        int length = KEY_AT + other.bytes.getShort(source + LENGTH_AT);
        bytes.put(begin(count(), length), other.bytes, source, length);
    }

    private int begin(int i, int length) {
        int count = count();
        int begin = entriesStart() - length;
        int offset = start + OFFSETS_AT + 2 * i;
        bytes.put(offset + 2, bytes, offset, 2 * (count - i));
        bytes.putShort(offset, (short) begin);
        bytes.putShort(start, (short) (count + 1));
        bytes.putShort(start + ENTRIES_AT, (short) begin);
        return start + begin;
    }

    void remove(int i) {
        int last = count() - 1;
        int length = KEY_AT + bytes.getShort(entry(i) + LENGTH_AT);
        bytes.putShort(start + REMOVED_AT, (short) (removedBytes() + length));
        int offset = start + OFFSETS_AT + 2 * i;
        bytes.put(offset, bytes, offset + 2, 2 * (last - i));
        bytes.putShort(start, (short) last);
    }
}
