package io.ringkv.node.store.log.index;

import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.store.log.index.LeafDirectory.Leaf;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * Keys in unsigned byte order, each with its slot. They are stored in off-heap leaves of 8 KiB, or more for long keys.
 * The heap has only the {@link LeafDirectory}.
 */
public final class OrderedKeys {
    /** A full leaf grows, instead of being split, until it has space for this many keys. */
    private static final int KEYS_MIN = 7;

    private final PageMemory memory;
    private final KeyLeaf page;
    private final KeyLeaf target;
    private final LeafSearch search;
    private final LeafDirectory leaves = new LeafDirectory();
    private UnreadPages unread = UnreadPages.NONE;
    private long modCount;

    public OrderedKeys(PageMemory memory) {
        this.memory = memory;
        this.page = new KeyLeaf(memory);
        this.target = new KeyLeaf(memory);
        this.search = new LeafSearch(memory);
    }

    /** Loads the leaf from the saved index if it is not in memory yet. */
    private @Nullable Leaf loaded(@Nullable Leaf leaf) {
        if (leaf != null && leaf.page < 0) {
            leaf.page = unread.read(-1 - leaf.page);
        }
        return leaf;
    }

    /** Returns null if there are no leaves. */
    @Nullable
    Leaf leafOf(byte[] key) {
        return loaded(leaves.find(key));
    }

    /** Adds a key, or gives it another slot. */
    public void add(int slot, byte[] key) {
        if (leaves.isEmpty()) {
            leaves.add(key, newPage(KeyLeaf.BYTES_MIN));
        }
        Leaf leaf = Objects.requireNonNull(leafOf(key));
        add(slot, key, leaf, search.find(leaf, key));
    }

    /** @param at the {@linkplain LeafSearch#result result} of the search for the key in its leaf */
    void add(int slot, byte[] key, Leaf leaf, int at) {
        leaf.changedAt = ++modCount;
        page.at(leaf.page);
        if (at >= 0) {
            page.slot(at, slot);
        } else if (page.fits(key.length)) {
            page.insert(-1 - at, slot, key);
        } else {
            makeSpace(leaf, key.length, -1 - at);
            add(slot, key);
        }
    }

    private void makeSpace(Leaf leaf, int keyLength, int insertPosition) {
        if (isWorthCompacting(keyLength)) {
            rewrite(leaf, page.size());
        } else if (page.size() < KeyLeaf.BYTES_MAX
                && (page.count() < KEYS_MIN || keyLength > page.size() / KEYS_MIN)) {
            rewrite(leaf, 2 * page.size());
        } else {
            split(leaf, insertPosition);
        }
    }

    /** A full leaf would otherwise be copied each time that one of its keys is deleted and set again. */
    private boolean isWorthCompacting(int keyLength) {
        return page.wouldFit(keyLength + (page.count() < KEYS_MIN ? 0 : page.size() / 8));
    }

    public void remove(byte[] key) {
        Leaf leaf = leafOf(key);
        if (leaf != null) {
            remove(leaf, search.find(leaf, key));
        }
    }

    /** @param at the {@linkplain LeafSearch#result result} of the search for a key in its leaf */
    void remove(Leaf leaf, int at) {
        if (at < 0) {
            return;
        }
        leaf.changedAt = ++modCount;
        page.at(leaf.page).remove(at);
        if (page.count() == 0 && (leaf.previous != null || leaf.next == null)) {
            drop(leaf);
        } else if (page.usedBytes() < page.size() / 4) {
            mergeWithNext(leaf);
        }
    }

    /** Returns the leaf with the first key after the given one; null if there is none. */
    @Nullable
    KeyLeaf leafAfter(byte @Nullable [] key) {
        Leaf leaf = key == null ? loaded(leaves.first()) : leafOf(key);
        while (leaf != null) {
            int count = page.at(leaf.page).count();
            boolean hasLaterKey = count > 0
                    && (key == null || Arrays.compareUnsigned(page.key(count - 1), key) > 0);
            if (hasLaterKey) {
                return page;
            }
            leaf = loaded(leaf.next);
        }
        return null;
    }

    /**
     * Appends a saved leaf after all others, without reading it.
     *
     * @param number the leaf's number among the unread pages
     */
    public void restore(byte[] first, int number, UnreadPages from) {
        unread = from;
        leaves.add(first, -1 - number);
    }

    /** Returns a copy, which is far cheaper than sorting the same keys again. */
    public OrderedKeys copy() {
        OrderedKeys copy = new OrderedKeys(memory);
        for (Leaf leaf = loaded(leaves.first()); leaf != null; leaf = loaded(leaf.next)) {
            int copied = newPage(page.at(leaf.page).size());
            appendTo(copied, leaf, 0, Integer.MAX_VALUE);
            copy.leaves.add(leaf.separator, copied);
        }
        return copy;
    }

    /** Adds the keys of a saved leaf that overlaps earlier leaves. */
    public void addAll(KeyLeaf saved) {
        for (int i = 0; i < saved.count(); i++) {
            add(saved.slot(i), saved.key(i));
        }
    }

    private int newPage(int size) {
        int number = memory.allocatePage(size);
        target.clear(number, size);
        return number;
    }

    private void freePage(Leaf leaf) {
        leaf.changedAt = modCount;
        memory.freePage(leaf.page, target.at(leaf.page).size());
    }

    private void replacePage(Leaf leaf, int replacement) {
        freePage(leaf);
        leaf.page = replacement;
    }

    private void drop(Leaf leaf) {
        leaves.remove(leaf);
        freePage(leaf);
    }

    private void rewrite(Leaf leaf, int size) {
        int rewritten = newPage(size);
        appendTo(rewritten, leaf, 0, Integer.MAX_VALUE);
        replacePage(leaf, rewritten);
    }

    /** An insert at the end moves only the last key, so that sequential inserts produce full leaves. */
    private void split(Leaf leaf, int insertPosition) {
        int count = page.count();
        int half = insertPosition == count ? count - 1 : Math.max(1, count / 2);
        byte[] first = page.key(half);
        byte[] separator = Arrays.copyOf(first, Arrays.mismatch(page.key(half - 1), first) + 1);
        int left = newPage(page.sizeFor(0, half));
        appendTo(left, leaf, 0, half);
        int right = newPage(page.sizeFor(half, count));
        appendTo(right, leaf, half, count);
        replacePage(leaf, left);
        leaves.add(separator, right);
    }

    /** Merges a leaf with few keys with the next one if the result has some free space. */
    private void mergeWithNext(Leaf small) {
        Leaf next = loaded(small.next);
        if (next == null) {
            return;
        }
        int size = page.size();
        int combinedBytes = page.usedBytes() + page.at(next.page).usedBytes();
        if (combinedBytes > size / 4 * 3) {
            return;
        }
        int merged = newPage(size);
        appendTo(merged, small, 0, Integer.MAX_VALUE);
        appendTo(merged, next, 0, Integer.MAX_VALUE);
        replacePage(small, merged);
        drop(next);
    }

    private void appendTo(int number, Leaf source, int from, int to) {
        page.at(source.page);
        target.at(number);
        int end = Math.min(to, page.count());
        for (int i = from; i < end; i++) {
            target.append(page, i);
        }
    }

    public void free() {
        modCount++;
        for (Leaf leaf = leaves.first(); leaf != null; leaf = leaf.next) {
            freePage(leaf);
        }
        leaves.clear();
    }

    /** Returns a random key of a random leaf; null if there are no keys. */
    public byte @Nullable [] randomKey(RandomGenerator random) {
        Leaf leaf = leaves.random(random);
        if (leaf == null) {
            return null;
        }
        Cursor cursor = new Cursor(leaf.separator, false);
        cursor.next = random.nextInt(Math.max(1, cursor.currentPage.count()));
        return cursor.next() ? cursor.key() : null;
    }

    /** Returns a modification count. */
    public long modCount() {
        return modCount;
    }

    /** @param from inclusive; exclusive if backwards; null starts at the first key, or at the last one if backwards */
    public Cursor cursor(byte @Nullable [] from, boolean backwards) {
        return new Cursor(from, backwards);
    }

    /** Valid until the next change. */
    public final class Cursor implements KeyCursor {
        private final KeyLeaf currentPage = new KeyLeaf(memory);
        private final boolean backwards;
        private final long expectedModCount = modCount;
        private @Nullable Leaf leaf;
        private int next;
        private int current = -1;

        private Cursor(byte @Nullable [] from, boolean backwards) {
            this.backwards = backwards;
            enter(from != null ? leaves.find(from) : backwards ? leaves.last() : leaves.first());
            if (from != null && leaf != null) {
                int at = search.find(leaf, from);
                int firstNotBelow = at < 0 ? -1 - at : at;
                next = backwards ? firstNotBelow - 1 : firstNotBelow;
            }
        }

        private void enter(@Nullable Leaf entered) {
            leaf = loaded(entered);
            if (leaf != null) {
                currentPage.at(leaf.page);
                next = backwards ? currentPage.count() - 1 : 0;
            }
        }

        @Override
        public boolean next() {
            if (expectedModCount != modCount) {
                throw new IllegalStateException("the keys were modified while the cursor was open");
            }
            current = -1;
            while (leaf != null) {
                if (next >= 0 && next < currentPage.count()) {
                    current = next;
                    next += backwards ? -1 : 1;
                    return true;
                }
                enter(backwards ? leaf.previous : leaf.next);
            }
            return false;
        }

        public boolean isOnKey() {
            return current >= 0;
        }

        @Override
        public int slot() {
            return currentPage.slot(current());
        }

        @Override
        public byte[] key() {
            return currentPage.key(current());
        }

        private int current() {
            if (current < 0) {
                throw new IllegalStateException("the cursor is not positioned on a key");
            }
            return current;
        }

        @Override
        public void close() {
            leaf = null;
            current = -1;
        }
    }
}
