package io.ringkv.node.store.log.index;

import io.ringkv.node.port.KeyCursor;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Keys in unsigned byte order, each with its slot. They are stored in off-heap leaves of 8 KiB, or more for long keys.
 * The heap has one map entry for each leaf, under a separator key that is not above the leaf's first key and above all
 * keys of the previous leaf.
 */
public final class OrderedKeys {
    private static final byte[] LOWEST = {};

    /** A full leaf grows, instead of being split, until it has space for this many keys. */
    private static final int KEYS_MIN = 7;

    private final PageMemory memory;
    private final KeyLeaf leaf;
    private final KeyLeaf target;
    private final TreeMap<byte[], Integer> leaves = new TreeMap<>(Arrays::compareUnsigned);
    private UnreadPages unread = UnreadPages.NONE;
    private long modCount;

    /** The separators as of some modifications ago, since the map has no access by position. */
    private byte[][] sampledSeparators = {};

    private long sampledAt;

    public OrderedKeys(PageMemory memory) {
        this.memory = memory;
        this.leaf = new KeyLeaf(memory);
        this.target = new KeyLeaf(memory);
    }

    /** Loads the leaf from the saved index if it is not in memory yet. */
    private Map.@Nullable Entry<byte[], Integer> loaded(
            Map.@Nullable Entry<byte[], Integer> found) {
        if (found == null || found.getValue() >= 0) {
            return found;
        }
        int page = unread.read(-1 - found.getValue());
        leaves.put(found.getKey(), page);
        return Map.entry(found.getKey(), page);
    }

    private Map.@Nullable Entry<byte[], Integer> leafOf(byte[] key) {
        return loaded(leaves.floorEntry(key));
    }

    private Map.@Nullable Entry<byte[], Integer> after(Map.Entry<byte[], Integer> leaf) {
        return loaded(leaves.higherEntry(leaf.getKey()));
    }

    /** Adds a key, or gives it another slot. */
    public void add(int slot, byte[] bytes, int from, int length) {
        modCount++;
        byte[] key = Arrays.copyOfRange(bytes, from, from + length);
        if (leaves.isEmpty()) {
            leaves.put(LOWEST, newLeaf(KeyLeaf.BYTES_MIN));
        }
        while (true) {
            Map.Entry<byte[], Integer> found = Objects.requireNonNull(leafOf(key));
            int at = leaf.at(found.getValue()).search(key, 0, length);
            if (at >= 0) {
                leaf.slot(at, slot);
                return;
            }
            if (leaf.fits(length)) {
                leaf.insert(-1 - at, slot, key, 0, length);
                return;
            }
            if (isWorthCompacting(length)) {
                rewrite(found, leaf.size());
            } else if (leaf.size() < KeyLeaf.BYTES_MAX
                    && (leaf.count() < KEYS_MIN || length > leaf.size() / KEYS_MIN)) {
                rewrite(found, 2 * leaf.size());
            } else {
                split(found, -1 - at);
            }
        }
    }

    /** A full leaf would otherwise be copied each time that one of its keys is deleted and set again. */
    private boolean isWorthCompacting(int keyLength) {
        return leaf.wouldFit(keyLength + (leaf.count() < KEYS_MIN ? 0 : leaf.size() / 8));
    }

    public void remove(byte[] bytes, int from, int length) {
        byte[] key = Arrays.copyOfRange(bytes, from, from + length);
        Map.Entry<byte[], Integer> found = leafOf(key);
        int at = found == null ? -1 : leaf.at(found.getValue()).search(key, 0, length);
        if (at < 0 || found == null) {
            return;
        }
        modCount++;
        leaf.remove(at);
        if (leaf.count() == 0 && (found.getKey() != LOWEST || leaves.size() == 1)) {
            leaves.remove(found.getKey());
            freeLeaf(found.getValue());
        } else if (leaf.usedBytes() < leaf.size() / 4) {
            mergeWithNext(found);
        }
    }

    /** Returns the leaf with the first key after the given one; null if there is none. */
    @Nullable
    KeyLeaf leafAfter(byte @Nullable [] key) {
        Map.Entry<byte[], Integer> entry = key == null ? loaded(leaves.firstEntry()) : leafOf(key);
        while (entry != null) {
            leaf.at(entry.getValue());
            int count = leaf.count();
            boolean hasLaterKey = count > 0
                    && (key == null || Arrays.compareUnsigned(leaf.key(count - 1), key) > 0);
            if (hasLaterKey) {
                return leaf;
            }
            entry = after(entry);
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
        leaves.put(leaves.isEmpty() ? LOWEST : first, -1 - number);
    }

    /** Returns a copy, which is far cheaper than sorting the same keys again. */
    public OrderedKeys copy() {
        OrderedKeys copy = new OrderedKeys(memory);
        for (var entry = loaded(leaves.firstEntry()); entry != null; entry = after(entry)) {
            int page = newLeaf(leaf.at(entry.getValue()).size());
            appendTo(page, entry.getValue(), 0, Integer.MAX_VALUE);
            copy.leaves.put(entry.getKey(), page);
        }
        return copy;
    }

    /** Adds the keys of a saved leaf that overlaps earlier leaves. */
    public void addAll(KeyLeaf saved) {
        for (int i = 0; i < saved.count(); i++) {
            byte[] key = saved.key(i);
            add(saved.slot(i), key, 0, key.length);
        }
    }

    private int newLeaf(int size) {
        int page = memory.allocatePage(size);
        target.clear(page, size);
        return page;
    }

    private void freeLeaf(int page) {
        memory.freePage(page, target.at(page).size());
    }

    private void rewrite(Map.Entry<byte[], Integer> old, int size) {
        int next = newLeaf(size);
        appendTo(next, old.getValue(), 0, leaf.count());
        leaves.put(old.getKey(), next);
        freeLeaf(old.getValue());
    }

    /** An insert at the end moves only the last key, so that sequential inserts produce full leaves. */
    private void split(Map.Entry<byte[], Integer> old, int insertPosition) {
        int count = leaf.count();
        int half = insertPosition == count ? count - 1 : Math.max(1, count / 2);
        byte[] first = leaf.key(half);
        byte[] separator = Arrays.copyOf(first, Arrays.mismatch(leaf.key(half - 1), first) + 1);
        int left = newLeaf(leaf.sizeFor(0, half));
        appendTo(left, old.getValue(), 0, half);
        int right = newLeaf(leaf.sizeFor(half, count));
        appendTo(right, old.getValue(), half, count);
        leaves.put(old.getKey(), left);
        leaves.put(separator, right);
        freeLeaf(old.getValue());
    }

    /** Merges a leaf with few keys with the next one if the result has some free space. */
    private void mergeWithNext(Map.Entry<byte[], Integer> small) {
        Map.Entry<byte[], Integer> next = after(small);
        if (next == null) {
            return;
        }
        int size = leaf.size();
        int combinedBytes = leaf.usedBytes() + leaf.at(next.getValue()).usedBytes();
        if (combinedBytes > size / 4 * 3) {
            return;
        }
        int merged = newLeaf(size);
        appendTo(merged, small.getValue(), 0, Integer.MAX_VALUE);
        appendTo(merged, next.getValue(), 0, Integer.MAX_VALUE);
        leaves.remove(next.getKey());
        leaves.put(small.getKey(), merged);
        freeLeaf(small.getValue());
        freeLeaf(next.getValue());
    }

    private void appendTo(int page, int source, int from, int to) {
        leaf.at(source);
        target.at(page);
        int end = Math.min(to, leaf.count());
        for (int i = from; i < end; i++) {
            target.append(leaf, i);
        }
    }

    public void free() {
        modCount++;
        leaves.values().forEach(this::freeLeaf);
        leaves.clear();
        sampledSeparators = new byte[0][];
    }

    /** Returns a random key of a random leaf; null if there are no keys. */
    public byte @Nullable [] randomKey(RandomGenerator random) {
        if (leaves.isEmpty()) {
            return null;
        }
        // Copying one separator for each modification adds little to their cost.
        if (modCount - sampledAt >= sampledSeparators.length) {
            sampledSeparators = leaves.keySet().toArray(byte[][]::new);
            sampledAt = modCount;
        }
        Cursor cursor =
                new Cursor(sampledSeparators[random.nextInt(sampledSeparators.length)], false);
        cursor.next = random.nextInt(Math.max(1, cursor.currentLeaf.count()));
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
        private final KeyLeaf currentLeaf = new KeyLeaf(memory);
        private final boolean backwards;
        private final long expectedModCount = modCount;
        private Map.@Nullable Entry<byte[], Integer> entry;
        private int next;
        private int current = -1;

        private Cursor(byte @Nullable [] from, boolean backwards) {
            this.backwards = backwards;
            if (from == null) {
                entry = loaded(backwards ? leaves.lastEntry() : leaves.firstEntry());
                next = backwards && entry != null
                        ? currentLeaf.at(entry.getValue()).count() - 1
                        : 0;
            } else {
                entry = leafOf(from);
                int at = entry == null
                        ? 0
                        : currentLeaf.at(entry.getValue()).search(from, 0, from.length);
                int firstNotBelow = at < 0 ? -1 - at : at;
                next = backwards ? firstNotBelow - 1 : firstNotBelow;
            }
        }

        @Override
        public boolean next() {
            if (expectedModCount != modCount) {
                throw new IllegalStateException("the keys were modified while the cursor was open");
            }
            current = -1;
            while (entry != null) {
                currentLeaf.at(entry.getValue());
                if (next >= 0 && next < currentLeaf.count()) {
                    current = next;
                    next += backwards ? -1 : 1;
                    return true;
                }
                entry = backwards ? loaded(leaves.lowerEntry(entry.getKey())) : after(entry);
                next = backwards && entry != null
                        ? currentLeaf.at(entry.getValue()).count() - 1
                        : 0;
            }
            return false;
        }

        public boolean isOnKey() {
            return current >= 0;
        }

        @Override
        public int slot() {
            return currentLeaf.slot(current());
        }

        @Override
        public byte[] key() {
            return currentLeaf.key(current());
        }

        private int current() {
            if (current < 0) {
                throw new IllegalStateException("the cursor is not positioned on a key");
            }
            return current;
        }

        @Override
        public void close() {
            entry = null;
            current = -1;
        }
    }
}
