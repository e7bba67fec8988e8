package io.ringkv.node.store.log.index;

import io.ringkv.protocol.Limits;

import java.nio.ByteBuffer;

/**
 * A flyweight over one page of the hash index, which has some of a slot's keys. Its layout, with sizes in bytes:
 *
 * <p>{@code count 2 | offset of the entries 2 | bytes of removed entries 2 | depth 1 | size code 1 | tags size/32 |
 * offsets size/16 | free | entries}, and each entry is {@code row location 8 | key length 2 | row space and key list
 * flag 1 | key}.
 *
 * <p>The tags, a byte of each key's hash, find the candidates, and the whole key decides. Entries have no order.
 * In the pages above 32 KiB, which only long keys need, offsets and removed bytes count units of 8 bytes.
 */
public final class HashPage {
    /**
     * The key of a request id's row is the client's key, with each zero byte escaped to two bytes, and 26 bytes more.
     */
    public static final int KEY_BYTES_MAX = 2 * Limits.DEFAULT.keyBytesMax() + 26;

    /** Keeps the search short in a page that has grown for a long key. */
    private static final int ENTRIES_MAX = 64;

    private static final int BYTE_OFFSETS_SIZE_MAX = 32 << 10;

    private static final int ENTRIES_AT = 2;
    private static final int REMOVED_AT = 4;
    private static final int DEPTH_AT = 6;
    private static final int SIZE_AT = 7;
    private static final int TAGS_AT = 8;

    private static final int LENGTH_AT = 8;
    private static final int SPACE_AT = 10;
    static final int KEY_AT = 11;
    private static final int LISTED = 0x80;
    private static final int SPACE = 0x7f;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final PageMemory memory;
    private ByteBuffer bytes = ByteBuffer.allocate(0);
    private int start;
    private int offsets;
    private int unitShift;

    public HashPage(PageMemory memory) {
        this.memory = memory;
    }

    public HashPage at(int page) {
        return at(memory.slab(page), PageMemory.offset(page));
    }

    /** Points this object at a copy of a page. */
    public HashPage at(ByteBuffer copy, int at) {
        bytes = copy;
        start = at;
        int size = size();
        offsets = start + TAGS_AT + size / 32;
        unitShift = size > BYTE_OFFSETS_SIZE_MAX ? 3 : 0;
        return this;
    }

    public void copyTo(byte[] copy, int at) {
        bytes.get(start, copy, at, size());
    }

    /** Points this object at a new page and initialises it as empty. */
    HashPage clear(int page, int size, int depth) {
        ByteBuffer slab = memory.slab(page);
        int at = PageMemory.offset(page);
        slab.putShort(at, (short) 0);
        slab.putShort(at + REMOVED_AT, (short) 0);
        slab.put(at + DEPTH_AT, (byte) depth);
        slab.put(at + SIZE_AT, PageMemory.sizeCode(size));
        at(page).putUnits(at + ENTRIES_AT, size);
        return this;
    }

    public int count() {
        return bytes.getShort(start);
    }

    public int depth() {
        return bytes.get(start + DEPTH_AT);
    }

    /** Given a hash of this page, returns the first hash of the slot's next page; 0 after its last one. */
    public long hashAfter(long hash) {
        int depth = depth();
        return depth == 0 ? 0 : (hash | -1L >>> depth) + 1;
    }

    public int size() {
        return PageMemory.sizeOf(bytes.get(start + SIZE_AT));
    }

    /** Returns the bytes that rewriting the page would free. */
    int removedBytes() {
        return getUnits(start + REMOVED_AT);
    }

    private int entriesStart() {
        return getUnits(start + ENTRIES_AT);
    }

    private int getUnits(int at) {
        return (bytes.getShort(at) & 0xffff) << unitShift;
    }

    private void putUnits(int at, int byteCount) {
        bytes.putShort(at, (short) (byteCount >>> unitShift));
    }

    /** Returns the entry's number, or -1 if the page lacks the key. */
    int find(KeyRef key) {
        int count = count();
        for (int first = 0; first < count; first += Long.BYTES) {
            for (long equal = equalTags(first, key.hash); equal != 0; equal &= equal - 1) {
                int i = first + (Long.numberOfTrailingZeros(equal) >>> 3);
                if (i < count && matches(bytes, entry(i), key)) {
                    return i;
                }
            }
        }
        return -1;
    }

    /** Returns the offset of the first entry whose tag fits the hash, or else -1. */
    int probableEntry(long hash) {
        int count = count();
        for (int first = 0; first < count; first += Long.BYTES) {
            long equal = equalTags(first, hash);
            int i = first + (Long.numberOfTrailingZeros(equal) >>> 3);
            if (equal != 0 && i < count) {
                return entry(i);
            }
        }
        return -1;
    }

    /** Compares eight tags at once (SWAR): an equal byte becomes zero, and a zero byte is found by its borrow. */
    private long equalTags(int first, long hash) {
        long differences = bytes.getLong(start + TAGS_AT + first) ^ (hash & 0xff) * EACH_BYTE;
        return differences - EACH_BYTE & ~differences & HIGH_BITS;
    }

    /** @param entry its offset in the memory of its page */
    static boolean matches(ByteBuffer bytes, int entry, KeyRef key) {
        return bytes.getShort(entry + LENGTH_AT) == key.length
                && (bytes.get(entry + SPACE_AT) & SPACE) == key.space
                && PageKeys.equal(bytes, entry + KEY_AT, key);
    }

    private int entry(int i) {
        return start + getUnits(offsets + 2 * i);
    }

    public long location(int i) {
        return bytes.getLong(entry(i));
    }

    public void location(int i, long location) {
        bytes.putLong(entry(i), location);
    }

    public int space(int i) {
        return bytes.get(entry(i) + SPACE_AT) & SPACE;
    }

    /** Returns a bit for each row space that occurs in the entries. */
    public int spaces() {
        int spaces = 0;
        for (int i = count() - 1; i >= 0; i--) {
            spaces |= 1 << space(i);
        }
        return spaces;
    }

    public boolean listed(int i) {
        return bytes.get(entry(i) + SPACE_AT) < 0;
    }

    public void listed(int i, boolean listed) {
        int at = entry(i) + SPACE_AT;
        bytes.put(at, (byte) (listed ? bytes.get(at) | LISTED : bytes.get(at) & SPACE));
    }

    public byte[] key(int i) {
        byte[] key = new byte[bytes.getShort(entry(i) + LENGTH_AT)];
        bytes.get(entry(i) + KEY_AT, key);
        return key;
    }

    /** Copies the key of an entry into the array of the given KeyRef. */
    public void key(int i, int slot, KeyRef into) {
        int length = bytes.getShort(entry(i) + LENGTH_AT);
        bytes.get(entry(i) + KEY_AT, into.bytes, 0, length);
        into.set(space(i), slot, into.bytes, 0, length);
    }

    /** Whether a page of half the size would hold the entries, with space for a few more. */
    boolean fitsIntoHalfSize() {
        int half = size() / 2;
        int entryBytes = size() - entriesStart() - removedBytes();
        int available = half - TAGS_AT - half / 32 - half / 16;
        return half >= PageMemory.PAGE_BYTES_MIN
                && count() <= half / 32 * 7 / 8
                && entryBytes <= available * 7 / 8;
    }

    boolean fits(int keyLength) {
        int offsetsEnd = TAGS_AT + size() / 32 + size() / 16;
        return count() < Math.min(size() / 32, ENTRIES_MAX)
                && entriesStart() - KEY_AT - keyLength >= offsetsEnd;
    }

    /** Adds a key that the page lacks and has space for. Returns the entry's number. */
    int add(KeyRef key, long location) {
        int entry = begin(KEY_AT + key.length, (byte) key.hash);
        bytes.putLong(entry, location);
        bytes.putShort(entry + LENGTH_AT, (short) key.length);
        bytes.put(entry + SPACE_AT, (byte) key.space);
        bytes.put(entry + KEY_AT, key.bytes, key.from, key.length);
        return count() - 1;
    }

    /** Adds an entry of another page as it is. */
    void copy(HashPage from, int i) {
        int source = from.entry(i);
        int length = KEY_AT + from.bytes.getShort(source + LENGTH_AT);
        int entry = begin(length, from.bytes.get(from.start + TAGS_AT + i));
        bytes.put(entry, from.bytes, source, length);
    }

    private int begin(int length, byte tag) {
        int count = count();
        int begin = (entriesStart() - length) >>> unitShift << unitShift;
        bytes.put(start + TAGS_AT + count, tag);
        putUnits(offsets + 2 * count, begin);
        bytes.putShort(start, (short) (count + 1));
        putUnits(start + ENTRIES_AT, begin);
        return start + begin;
    }

    /** Removes an entry; the last entry takes its number. Its bytes are reclaimed when the page is rewritten. */
    void remove(int i) {
        int last = count() - 1;
        int length = KEY_AT + bytes.getShort(entry(i) + LENGTH_AT);
        putUnits(start + REMOVED_AT, removedBytes() + length);
        bytes.put(start + TAGS_AT + i, bytes.get(start + TAGS_AT + last));
        bytes.putShort(offsets + 2 * i, bytes.getShort(offsets + 2 * last));
        bytes.putShort(start, (short) last);
    }
}
