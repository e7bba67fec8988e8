package io.ringkv.redis.collection;

import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.EntryReader;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Tree;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A list: a tree without keys. Indexes start at 0 and must be within the list. */
public final class ListValue {
    private final Tree tree;

    public ListValue(Head head) {
        tree = head.tree(0);
    }

    public long size() {
        return tree.size();
    }

    public byte[] get(long index) {
        return tree.at(index, EntryReader.VALUE);
    }

    public void set(long index, byte[] element) {
        tree.setValueAt(index, element);
    }

    public void insert(long index, byte[] element) {
        tree.insertAt(index, Entry.empty(), element);
    }

    public void push(boolean left, byte[] element) {
        insert(left ? 0 : size(), element);
    }

    public byte[] pop(boolean left) {
        long index = left ? 0 : size() - 1;
        byte[] element = get(index);
        removeRange(index, index + 1);
        return element;
    }

    /** The end is exclusive. */
    public Iterable<byte[]> range(long from, long to, boolean backwards) {
        return tree.range(from, to, backwards, EntryReader.VALUE);
    }

    /** Like {@link #range}, without copying the elements. They are valid until the list changes. */
    public Iterable<ByteBuffer> rangeInPlace(long from, long to, boolean backwards) {
        return tree.range(from, to, backwards, EntryReader.VALUE_IN_PLACE);
    }

    /** Like {@link #range}, but returns for each element only whether it equals this one. */
    public Iterable<Boolean> matches(long from, long to, boolean backwards, byte[] element) {
        return tree.range(
                from,
                to,
                backwards,
                (page, keyFrom, keyTo, valueFrom, valueTo) ->
                        Arrays.equals(page, valueFrom, valueTo, element, 0, element.length));
    }

    /** The end is exclusive. */
    public void removeRange(long from, long to) {
        tree.removeRange(from, to);
    }
}
