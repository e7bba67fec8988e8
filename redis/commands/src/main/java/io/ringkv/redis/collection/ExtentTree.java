package io.ringkv.redis.collection;

import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.Tree;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The bytes of a paged string: extents that do not overlap, keyed by their offset in four bytes. */
record ExtentTree(Tree tree, PageBuffer pages) {
    /** A small write leaves small extents, so that the next one rewrites little. */
    private static final int SMALL_EXTENT_PAGES = 4;

    /** A large write leaves large extents, so that the string has few rows. */
    private static final int LARGE_EXTENT_PAGES = 32;

    /** Returns how many zeros in a row are left out. */
    static int holeBytesMin(int pageBytes) {
        return pageBytes / 4;
    }

    static byte[] key(int offset) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(offset).array();
    }

    private static ExtentView extent(
            byte[] page, int keyFrom, int keyTo, int valueFrom, int valueTo) {
        return new ExtentView(
                Bytes.getInt(page, keyFrom),
                ByteBuffer.wrap(page).slice(valueFrom, valueTo - valueFrom));
    }

    private long firstRank(int offset) {
        return Math.max(0, tree.rank(key(offset + 1)) - 1);
    }

    /** Returns the extents that overlap the range, and maybe the one before it. */
    Iterable<ExtentView> around(int from, int to) {
        return tree.range(firstRank(from), tree.rank(key(to)), false, ExtentTree::extent);
    }

    /** See {@link StringValue#skipHole}. */
    int skipHole(int from) {
        for (long rank = firstRank(from); rank < tree.size(); rank++) {
            ExtentView extent = tree.at(rank, ExtentTree::extent);
            if (extent.end() > from) {
                return Math.max(from, extent.offset());
            }
        }
        return Integer.MAX_VALUE;
    }

    /** Merges the bytes with the extents that they overlap or nearly touch, and splits the result again. */
    void write(Extent written) {
        int holeBytes = holeBytesMin(pages.pageBytes());
        int smallBytes = SMALL_EXTENT_PAGES * pages.pageBytes();
        int from = written.offset() - Math.min(holeBytes, written.offset() % smallBytes);
        int to = written.end() + Math.min(holeBytes, Math.floorMod(-written.end(), smallBytes));
        Set<Integer> obsolete = new TreeSet<>();
        List<ExtentView> edges = new ArrayList<>();
        for (ExtentView old : around(from, to)) {
            if (old.end() > from) {
                obsolete.add(old.offset());
                if (old.offset() < written.offset() || old.end() > written.end()) {
                    edges.add(old);
                }
            }
        }
        int blockBytes = written.bytes().length > smallBytes
                ? LARGE_EXTENT_PAGES * pages.pageBytes()
                : smallBytes;
        overlay(edges, written).split(holeBytes, blockBytes, piece -> {
            obsolete.remove(piece.offset());
            tree.put(key(piece.offset()), piece.bytes());
        });
        obsolete.forEach(offset -> tree.remove(key(offset)));
    }

    private Extent overlay(List<ExtentView> below, Extent top) {
        if (below.isEmpty()) {
            return top;
        }
        pages.reserve(top.bytes().length);
        int from = Math.min(top.offset(), below.get(0).offset());
        int to = Math.max(top.end(), below.get(below.size() - 1).end());
        Extent merged = new Extent(from, new byte[to - from]);
        below.forEach(extent -> extent.copyTo(merged));
        System.arraycopy(top.bytes(), 0, merged.bytes(), top.offset() - from, top.bytes().length);
        return merged;
    }
}
