package io.ringkv.redis.tree;

import io.ringkv.model.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The value under the key of a collection or a paged string: the roots of its trees, each with its length. Empty trees at the end are left
 * out.
 */
public final class Head {
    private final PageBuffer pages;
    private final List<Tree> trees = new ArrayList<>(3);

    private record Roots(List<Page> pages) {
        static Roots of(Row row) {
            List<Page> roots = new ArrayList<>(3);
            byte[] stored = row.bytes();
            for (int at = row.valueOffset(), end = at + row.valueBytes(); at < end; ) {
                int start = Varints.skip(stored, at);
                at = start + (int) Varints.get(stored, at);
                roots.add(Page.decode(stored, start, at));
            }
            return new Roots(roots);
        }
    }

    /** @param stored null for a new collection */
    public Head(PageBuffer pages, @Nullable Row stored) {
        this.pages = pages;
        if (stored != null) {
            for (Page root : roots(stored)) {
                trees.add(new Tree(pages, new Page(root)));
            }
        }
    }

    private static List<Page> roots(Row stored) {
        return stored.decoded(Roots.class, Roots::of).pages;
    }

    /** Returns the pages that a stored head refers to. */
    public static List<PageId> childrenOf(Row stored) {
        List<PageId> children = new ArrayList<>();
        roots(stored).forEach(root -> children.addAll(root.children()));
        return children;
    }

    /** Returns the number of entries in the first tree of a stored head. */
    public static long sizeOf(Row stored) {
        return roots(stored).get(0).count();
    }

    /** Whether the head has this tree. It may be empty. */
    public boolean hasTree(int number) {
        return number < trees.size();
    }

    /** Accounts for memory that the command holds until it ends. */
    public void reserve(long bytes) {
        pages.reserve(bytes);
    }

    public Tree tree(int number) {
        while (trees.size() <= number) {
            trees.add(new Tree(pages, new Page(0)));
        }
        return trees.get(number);
    }

    public boolean isChanged() {
        for (int i = 0; i < trees.size(); i++) {
            if (trees.get(i).isChanged()) {
                return true;
            }
        }
        return false;
    }

    public boolean isEmpty() {
        return storedTrees() == 0;
    }

    public boolean hasPages() {
        for (int i = 0; i < trees.size(); i++) {
            if (trees.get(i).isPaged()) {
                return true;
            }
        }
        return false;
    }

    public long estimateBytes() {
        return trees.stream().mapToLong(Tree::estimateBytes).sum();
    }

    /** Makes this head independent of the one that it was read from. It can then only be encoded. */
    public void copyPages(PageBuffer target) {
        trees.forEach(tree -> tree.copyPages(target));
    }

    public byte[] encode() {
        int count = storedTrees();
        int length = 0;
        for (int i = 0; i < count; i++) {
            length += Varints.length(trees.get(i).root().length())
                    + trees.get(i).root().length();
        }
        byte[] stored = new byte[length];
        int at = 0;
        for (int i = 0; i < count; i++) {
            Page root = trees.get(i).root();
            at = root.encode(stored, Varints.put(stored, at, root.length()));
        }
        return stored;
    }

    private int storedTrees() {
        int count = trees.size();
        while (count > 0 && trees.get(count - 1).size() == 0) {
            count--;
        }
        return count;
    }
}
