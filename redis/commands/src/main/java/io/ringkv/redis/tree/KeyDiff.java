package io.ringkv.redis.tree;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;

/** Finds the entries in which two versions of a tree with distinct keys differ. It does not read the leaves that they share. */
public final class KeyDiff implements Steps {
    /** Gets the differences in the order of their keys. A value is null in the version that lacks the key. */
    @FunctionalInterface
    public interface Listener {
        void changed(byte[] key, byte @Nullable [] before, byte @Nullable [] after);
    }

    private final LeafCursor before;
    private final LeafCursor after;
    private final PageBuffer pages;
    private final Predicate<PageId> isUnchanged;
    private final Listener listener;

    /** @param isUnchanged whether a page of the newer version has not been written since the older one */
    public KeyDiff(Tree before, Tree after, Predicate<PageId> isUnchanged, Listener listener) {
        this.before = new LeafCursor(before);
        this.after = new LeafCursor(after);
        this.pages = after.pages();
        this.isUnchanged = isUnchanged;
        this.listener = listener;
    }

    @Override
    public boolean step() {
        if (before.isAtEnd() && after.isAtEnd()) {
            return false;
        }
        PageId leaf = after.startOfLeaf();
        if (leaf != null && leaf.equals(before.startOfLeaf()) && isUnchanged.test(leaf)) {
            before.skipLeaf();
            after.skipLeaf();
        } else {
            compareEntries();
        }
        return true;
    }

    private void compareEntries() {
        pages.spend(1);
        Entry old = before.isAtEnd() ? null : before.entry();
        Entry current = after.isAtEnd() ? null : after.entry();
        if (current == null || old != null && isBefore(old, current)) {
            listener.changed(Objects.requireNonNull(old).key(), old.value(), null);
            before.skipEntry();
        } else if (old == null || isBefore(current, old)) {
            listener.changed(current.key(), null, current.value());
            after.skipEntry();
        } else {
            if (!Arrays.equals(old.value(), current.value())) {
                listener.changed(current.key(), old.value(), current.value());
            }
            before.skipEntry();
            after.skipEntry();
        }
    }

    private static boolean isBefore(Entry one, Entry other) {
        return Arrays.compareUnsigned(one.key(), other.key()) < 0;
    }
}
