package io.ringkv.node.store.log.index;

import io.ringkv.hashing.Slots;
import io.ringkv.node.store.log.segment.RowLocation;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The hash index from each key to the location of its newest row, with extendible hashing. A slot has a directory of
 * pages, indexed by the first bits of a key's hash. A full page grows, and from 2 KiB on it is split by the next bit; a
 * page with few entries shrinks. So no step changes more than one page and one array.
 */
public final class SlotIndex {
    /** The number of row spaces (kinds of rows). */
    public static final int SPACES = 6;

    private static final int SPLIT_FROM_BYTES = 2 << 10;

    /** With fewer keys in a page, a slot of long keys would have far more directory entries than pages. */
    private static final int SPLIT_FROM_ENTRIES = 16;

    static final int DEPTH_MAX = 24;
    private static final int CACHE_LINE_BYTES = 64;

    private final PageMemory memory;
    private final HashPage page;
    private final HashPage target;
    private final HashPage half;
    private final KeyRef moved;
    private final int[][] directories = new int[Slots.ALL][];
    private final int[] entries = new int[Slots.ALL];
    /** The entry counts of all slots, by row space. */
    private final long[] entriesBySpace = new long[SPACES];

    private final DirectoryRestorer restored;
    private long moves;
    private int restoredSlot = -1;
    private boolean isRestoring;
    private UnreadPages unread = UnreadPages.NONE;
    /** For each row space, the number of unread pages with rows of it. */
    private final int[] unreadPagesBySpace = new int[SPACES];

    public SlotIndex(PageMemory memory, long seed) {
        this.memory = memory;
        this.page = new HashPage(memory);
        this.target = new HashPage(memory);
        this.half = new HashPage(memory);
        this.moved = new KeyRef(seed);
        this.restored = new DirectoryRestorer(memory);
        moved.bytes = new byte[HashPage.KEY_BYTES_MAX];
    }

    /** Receives the entries of a slot. */
    @FunctionalInterface
    public interface Visitor {
        void entry(HashPage page, int i);
    }

    private static int position(int[] directory, long hash) {
        return directory.length == 1
                ? 0
                : (int) (hash >>> Long.SIZE - Integer.numberOfTrailingZeros(directory.length));
    }

    /** Points {@code page} at the key's page. Returns the key's entry there, or -1. */
    private int find(KeyRef key) {
        int[] directory = directories[key.slot];
        return directory == null
                ? -1
                : pageAt(directory, position(directory, key.hash)).find(key);
    }

    /** Points {@code page} at the page of a directory entry, and loads it if necessary. */
    private HashPage pageAt(int[] directory, int at) {
        int number = directory[at];
        return number < 0 ? read(directory, at) : page.at(number);
    }

    private HashPage read(int[] directory, int at) {
        int number = unread.read(-1 - directory[at]);
        page.at(number);
        int span = directory.length >>> page.depth();
        int first = at / span * span;
        Arrays.fill(directory, first, first + span, number);
        count(page, 1);
        int spaces = page.spaces();
        for (int space = 0; space < SPACES; space++) {
            unreadPagesBySpace[space] -= spaces >>> space & 1;
        }
        return page;
    }

    /** Returns {@link RowLocation#NONE} if there is no row. */
    public long get(KeyRef key) {
        int entry = find(key);
        return entry < 0 ? RowLocation.NONE : page.location(entry);
    }

    /** Returns the row's previous location. */
    public long put(KeyRef key, long location) {
        int entry = find(key);
        if (entry < 0) {
            add(key, location);
            return RowLocation.NONE;
        }
        long old = page.location(entry);
        page.location(entry, location);
        return old;
    }

    /** Like {@link #put(KeyRef, long)}, with a {@link #probableEntry} that was found since the last of the {@link #moves}. */
    public long put(KeyRef key, long location, int number, int entry) {
        if (entry < 0 || !HashPage.matches(memory.slab(number), entry, key)) {
            return put(key, location);
        }
        long old = memory.slab(number).getLong(entry);
        memory.slab(number).putLong(entry, location);
        return old;
    }

    /** Returns a number that grows whenever entries are removed, or change their places. */
    public long moves() {
        return moves;
    }

    /** Returns the row's previous location. A key that is in the key list keeps its entry. */
    public long remove(KeyRef key) {
        int entry = find(key);
        if (entry < 0) {
            return RowLocation.NONE;
        }
        long old = page.location(entry);
        if (page.listed(entry)) {
            page.location(entry, RowLocation.NONE);
        } else {
            drop(key, entry);
        }
        return old;
    }

    /** Sets the flag that says whether the key is in the key list. Returns whether that changes anything. */
    public boolean setListed(KeyRef key, boolean listed) {
        int entry = find(key);
        if (entry < 0 && listed) {
            entry = add(key, RowLocation.NONE);
        }
        if (entry < 0 || page.listed(entry) == listed) {
            return false;
        }
        page.listed(entry, listed);
        if (page.location(entry) == RowLocation.NONE && !listed) {
            drop(key, entry);
        }
        return true;
    }

    /** Updates a row's location if it is still the old one. */
    public boolean move(KeyRef key, long from, long to) {
        int entry = find(key);
        if (entry < 0 || page.location(entry) != from) {
            return false;
        }
        page.location(entry, to);
        return true;
    }

    /** Returns the page for keys with this hash, or null if the slot is empty. */
    @Nullable
    public HashPage page(int slot, long hash) {
        int[] directory = directories[slot];
        return directory == null ? null : pageAt(directory, position(directory, hash));
    }

    /** Returns the number of the page for keys with this hash; below 0 if memory has no such page. */
    public int pageNumber(int slot, long hash) {
        int[] directory = directories[slot];
        return directory == null ? -1 : directory[position(directory, hash)];
    }

    /** Loads the start of a page into the CPU cache. The result is meaningless. */
    public int prefetchHeader(int number) {
        if (number < 0) {
            return 0;
        }
        ByteBuffer slab = memory.slab(number);
        int start = PageMemory.offset(number);
        return slab.get(start) + slab.get(start + CACHE_LINE_BYTES);
    }

    /** Returns the offset of a key's probable entry in the memory of its page; -1 if there is none. */
    public int probableEntry(int number, long hash) {
        return number < 0 ? -1 : page.at(number).probableEntry(hash);
    }

    /** Loads the {@link #probableEntry} into the CPU cache. The result is meaningless. */
    public int prefetchEntry(int number, int entry, int keyLength) {
        if (entry < 0) {
            return 0;
        }
        ByteBuffer slab = memory.slab(number);
        return slab.get(entry)
                + slab.get(Math.min(entry + HashPage.KEY_AT + keyLength, slab.limit()) - 1);
    }

    /** Sets the source of the pages that are loaded lazily. */
    public void restoreFrom(UnreadPages pages) {
        unread = pages;
    }

    /**
     * Registers a saved page without reading it. Returns false if its keys must be added one by one.
     *
     * @param slot the pages of a slot must be passed consecutively
     * @param number the page's number in its file
     * @param spaces has a bit for each row space of the page's entries
     */
    public boolean restore(int slot, int number, int depth, int count, int spaces) {
        if (slot != restoredSlot) {
            endRestoring();
            restoredSlot = slot;
            isRestoring = true;
            restored.begin();
        }
        if (isRestoring && !restored.add(-1 - number, depth)) {
            endRestoring();
        }
        if (isRestoring) {
            entries[slot] += count;
            for (int space = 0; space < SPACES; space++) {
                unreadPagesBySpace[space] += spaces >>> space & 1;
            }
        }
        return isRestoring;
    }

    /** Call this method after the last saved page. */
    public void endRestoring() {
        if (isRestoring) {
            directories[restoredSlot] = restored.end();
            isRestoring = false;
        }
    }

    public int entries(int slot) {
        return entries[slot];
    }

    /** Whether a slot may have rows of this space. */
    public boolean mayHave(int space) {
        return entriesBySpace[space] > 0 || unreadPagesBySpace[space] > 0;
    }

    private void count(HashPage counted, int delta) {
        for (int i = counted.count() - 1; i >= 0; i--) {
            entriesBySpace[counted.space(i)] += delta;
        }
    }

    public void forEach(int slot, Visitor visitor) {
        int[] directory = directories[slot];
        if (directory == null) {
            return;
        }
        for (int i = 0; i < directory.length; i++) {
            if (i > 0 && directory[i] == directory[i - 1]) {
                continue;
            }
            pageAt(directory, i);
            for (int entry = page.count() - 1; entry >= 0; entry--) {
                visitor.entry(page, entry);
            }
        }
    }

    /** Removes an entry of the current page. Removing the slot's last entry frees its pages. */
    private void drop(KeyRef key, int entry) {
        moves++;
        entriesBySpace[page.space(entry)]--;
        page.remove(entry);
        if (--entries[key.slot] == 0) {
            clear(key.slot);
        } else if (page.fitsIntoHalfSize()) {
            replace(key, page.size() / 2);
        }
    }

    /** Removes all entries of a slot. */
    public void clear(int slot) {
        int[] directory = directories[slot];
        if (directory == null) {
            return;
        }
        for (int i = 0; i < directory.length; i++) {
            if (i == 0 || directory[i] != directory[i - 1]) {
                count(pageAt(directory, i), -1);
                memory.freePage(directory[i], page.size());
            }
        }
        moves++;
        directories[slot] = null;
        entries[slot] = 0;
    }

    private int add(KeyRef key, long location) {
        int[] directory = directories[key.slot];
        if (directory == null) {
            int first = memory.allocatePage(PageMemory.PAGE_BYTES_MIN);
            page.clear(first, PageMemory.PAGE_BYTES_MIN, 0);
            directory = new int[] {first};
            directories[key.slot] = directory;
        }
        while (!page.fits(key.length)) {
            growOrSplit(key);
            directory = directories[key.slot];
            pageAt(directory, position(directory, key.hash));
        }
        entries[key.slot]++;
        entriesBySpace[key.space]++;
        return page.add(key, location);
    }

    /** Compacts, grows or splits the current page, which is that of the key. */
    private void growOrSplit(KeyRef key) {
        int size = page.size();
        if (page.removedBytes() >= size / 8) {
            replace(key, size);
        } else if (size < SPLIT_FROM_BYTES
                || page.count() < SPLIT_FROM_ENTRIES && size < PageMemory.PAGE_BYTES_MAX) {
            replace(key, 2 * size);
        } else {
            split(key);
        }
    }

    private void replace(KeyRef key, int size) {
        int next = copyOf(page, size);
        setPages(key, next, next);
    }

    private int copyOf(HashPage source, int size) {
        int copy = memory.allocatePage(size);
        target.clear(copy, size, source.depth());
        for (int i = source.count() - 1; i >= 0; i--) {
            target.copy(source, i);
        }
        return copy;
    }

    /** Only the half of a split page that has its long keys stays large. */
    private int shrunk(int number) {
        half.at(number);
        if (half.size() <= SPLIT_FROM_BYTES || !half.fitsIntoHalfSize()) {
            return number;
        }
        int smaller = copyOf(half, half.size() / 2);
        memory.freePage(number, half.size());
        return shrunk(smaller);
    }

    private void split(KeyRef key) {
        int depth = page.depth();
        int[] directory = directories[key.slot];
        if (1 << depth == directory.length) {
            directories[key.slot] = doubled(directory);
        }
        int size = page.size();
        int left = memory.allocatePage(size);
        int right = memory.allocatePage(size);
        target.clear(left, size, depth + 1);
        target.clear(right, size, depth + 1);
        for (int i = page.count() - 1; i >= 0; i--) {
            page.key(i, key.slot, moved);
            boolean isLeft = (moved.hash >>> Long.SIZE - 1 - depth & 1) == 0;
            target.at(isLeft ? left : right).copy(page, i);
        }
        setPages(key, shrunk(left), shrunk(right));
    }

    static int[] doubled(int[] directory) {
        if (directory.length == 1 << DEPTH_MAX) {
            throw new IllegalStateException("too many keys of a slot have one hash");
        }
        int[] larger = new int[2 * directory.length];
        for (int i = 0; i < larger.length; i++) {
            larger[i] = directory[i / 2];
        }
        return larger;
    }

    /** Replaces the current page in the directory with two pages, or the same page twice, and frees it. */
    private void setPages(KeyRef key, int left, int right) {
        int[] directory = directories[key.slot];
        int span = directory.length >>> page.depth();
        int first = position(directory, key.hash) / span * span;
        moves++;
        memory.freePage(directory[first], page.size());
        Arrays.fill(directory, first, first + (span + 1) / 2, left);
        Arrays.fill(directory, first + (span + 1) / 2, first + span, right);
    }
}
