package io.ringkv.node.store.log.index;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/** The leaves of {@link OrderedKeys}, as a linked list with a search tree of two levels. The first leaf has an empty separator. */
final class LeafDirectory {
    /** Few large nodes stay in the CPU cache better than many small ones. */
    private static final int NODE_LEAVES_MAX = 1_024;

    /** The range of keys from a separator up to that of the next leaf. */
    static final class Leaf {
        final byte[] separator;

        /** Negative while it is only in the saved index. */
        int page;

        /** The length of the prefix that all keys of the range share. */
        int prefixBytes;

        /** The {@link OrderedKeys#modCount} of the last change of its keys or its page. */
        long changedAt;

        @Nullable
        Leaf previous;

        @Nullable
        Leaf next;

        private Leaf(byte[] separator, int page) {
            this.separator = separator;
            this.page = page;
        }
    }

    private Separators<Separators<Leaf>> root = new Separators<>();
    private int count;

    boolean isEmpty() {
        return count == 0;
    }

    @Nullable
    Leaf first() {
        return isEmpty() ? null : root.value(0).value(0);
    }

    @Nullable
    Leaf last() {
        if (isEmpty()) {
            return null;
        }
        Separators<Leaf> node = root.value(root.size() - 1);
        return node.value(node.size() - 1);
    }

    /** Returns the leaf whose range has the key; null if there are no leaves. */
    @Nullable
    Leaf find(byte[] key) {
        if (isEmpty()) {
            return null;
        }
        Separators<Leaf> node = root.value(root.floor(key));
        return node.value(node.floor(key));
    }

    /** Returns null if there are no leaves. */
    @Nullable
    Leaf random(RandomGenerator random) {
        if (isEmpty()) {
            return null;
        }
        int number = random.nextInt(count);
        int inRoot = 0;
        while (number >= root.value(inRoot).size()) {
            number -= root.value(inRoot++).size();
        }
        return root.value(inRoot).value(number);
    }

    /** Adds a leaf, which takes a part of its predecessor's range. The first one gets all keys, whatever its separator. */
    Leaf add(byte[] separator, int page) {
        if (count++ == 0) {
            Leaf first = new Leaf(new byte[0], page);
            root.add(0, first.separator, new Separators<>());
            root.value(0).add(0, first.separator, first);
            return first;
        }
        Leaf added = new Leaf(separator, page);
        int inRoot = root.floor(separator);
        Separators<Leaf> node = root.value(inRoot);
        int before = node.floor(separator);
        link(added, node.value(before).next);
        link(node.value(before), added);
        node.add(before + 1, separator, added);
        if (node.size() > NODE_LEAVES_MAX) {
            Separators<Leaf> upper = node.split();
            root.add(inRoot + 1, upper.separator(0), upper);
        }
        return added;
    }

    /** Gives a leaf's range to its predecessor. The first leaf can only be removed as the last one. */
    void remove(Leaf leaf) {
        count--;
        if (leaf.previous != null) {
            link(leaf.previous, leaf.next);
        }
        int inRoot = root.floor(leaf.separator);
        Separators<Leaf> node = root.value(inRoot);
        int inNode = node.floor(leaf.separator);
        node.remove(inNode);
        if (inNode == 0) {
            root.remove(inRoot);
            if (node.size() > 0) {
                root.add(inRoot, node.separator(0), node);
            }
        }
    }

    void clear() {
        root = new Separators<>();
        count = 0;
    }

    private static void link(Leaf leaf, @Nullable Leaf next) {
        leaf.next = next;
        leaf.prefixBytes = next == null ? 0 : Arrays.mismatch(leaf.separator, next.separator);
        if (next != null) {
            next.previous = leaf;
        }
    }
}
