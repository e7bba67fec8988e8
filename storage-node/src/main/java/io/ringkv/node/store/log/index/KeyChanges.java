package io.ringkv.node.store.log.index;

import io.ringkv.node.store.log.index.LeafDirectory.Leaf;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * Changes {@link OrderedKeys} in groups. The search in a leaf has about a dozen cache misses, and each depends on the one
 * before. So the searches of a group run side by side, one step of each at a time, and their misses overlap.
 */
public final class KeyChanges {
    private static final int GROUP_SIZE = 32;
    private static final int REMOVAL = -1;

    private static final class Change {
        final LeafSearch search;
        OrderedKeys list;
        byte[] key = {};
        int slot;

        /** Null if the change is not searched with its group. */
        @Nullable
        Leaf leaf;

        long modCountAtSearch;

        Change(LeafSearch search, OrderedKeys list) {
            this.search = search;
            this.list = list;
        }
    }

    private final Change[] changes = new Change[GROUP_SIZE];
    private final LeafSearch[] running = new LeafSearch[GROUP_SIZE];
    private int count;

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private int sink;

    public KeyChanges(PageMemory memory) {
        OrderedKeys none = new OrderedKeys(memory);
        Arrays.setAll(changes, i -> new Change(new LeafSearch(memory), none));
    }

    /** Adds a key, or gives it another slot. The list may lack the change until {@link #apply} is called. */
    public void add(OrderedKeys list, KeyRef key) {
        enqueue(list, key, key.slot);
    }

    /** The list may still have the key until {@link #apply} is called. */
    public void remove(OrderedKeys list, KeyRef key) {
        enqueue(list, key, REMOVAL);
    }

    private void enqueue(OrderedKeys list, KeyRef key, int slot) {
        Change change = changes[count++];
        change.list = list;
        change.key = Arrays.copyOfRange(key.bytes, key.from, key.from + key.length);
        change.slot = slot;
        if (count == GROUP_SIZE) {
            apply();
        }
    }

    /** Makes the remaining changes, in their order. */
    public void apply() {
        int size = count;
        count = 0;
        findLeaves(size);
        search(size);
        for (int i = 0; i < size; i++) {
            apply(changes[i]);
        }
    }

    /** Leaves out a key whose leaf the previous change is about to modify, as happens with ascending keys. */
    private void findLeaves(int size) {
        Leaf previous = null;
        for (int i = 0; i < size; i++) {
            Change change = changes[i];
            Leaf leaf = change.list.leafOf(change.key);
            change.leaf = leaf == null || leaf.equals(previous) ? null : leaf;
            change.modCountAtSearch = change.list.modCount();
            previous = leaf;
        }
    }

    private void search(int size) {
        int unfinished = 0;
        for (int i = 0; i < size; i++) {
            Change change = changes[i];
            if (change.leaf != null) {
                change.search.start(change.leaf, change.key);
                running[unfinished++] = change.search;
            }
        }
        while ((unfinished = dropFinished(unfinished)) > 0) {
            for (int i = 0; i < unfinished; i++) {
                running[i].findMiddle();
            }
            for (int i = 0; i < unfinished; i++) {
                sink += running[i].prefetchMiddle();
            }
            for (int i = 0; i < unfinished; i++) {
                running[i].narrow();
            }
        }
    }

    private int dropFinished(int searches) {
        int kept = 0;
        for (int i = 0; i < searches; i++) {
            if (!running[i].isDone()) {
                running[kept++] = running[i];
            }
        }
        return kept;
    }

    /** Searches again if an earlier change of the group has modified the leaf. */
    private static void apply(Change change) {
        Leaf leaf = change.leaf;
        if (leaf == null || leaf.changedAt > change.modCountAtSearch) {
            if (change.slot == REMOVAL) {
                change.list.remove(change.key);
            } else {
                change.list.add(change.slot, change.key);
            }
        } else if (change.slot == REMOVAL) {
            change.list.remove(leaf, change.search.result());
        } else {
            change.list.add(change.slot, change.key, leaf, change.search.result());
        }
    }
}
