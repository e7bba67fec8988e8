package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageId;

import java.util.ArrayList;
import java.util.List;

/**
 * The value of a row that names pages which no collection refers to any more. It is written atomically with the change
 * that orphans them, and deleted with the last of them.
 *
 * <pre>
 *   items: kind 1 | page id
 * </pre>
 */
public final class GarbageList {
    /** The most items that an operation puts into one row, because each step of the collector rewrites the row. */
    static final int ITEMS_MAX = 512;

    /** Stored as 0, 1 and 2. */
    public enum Kind {
        PAGE,
        /** The page and all pages below it. */
        SUBTREE,
        /** All pages of the id's operation up to the id's number. */
        RANGE
    }

    public record Item(Kind kind, PageId id) {}

    private GarbageList() {}

    /** Returns the items that free all pages of a collection. */
    public static List<Item> ofHead(Row head) {
        return Head.childrenOf(head).stream()
                .map(id -> new Item(Kind.SUBTREE, id))
                .toList();
    }

    public static byte[] encode(List<Item> items) {
        byte[] value =
                new byte[items.stream().mapToInt(item -> 1 + item.id.length()).sum()];
        int at = 0;
        for (Item item : items) {
            value[at] = (byte)
                    switch (item.kind) {
                        case PAGE -> 0;
                        case SUBTREE -> 1;
                        case RANGE -> 2;
                    };
            at = item.id.encode(value, at + 1);
        }
        return value;
    }

    public static List<Item> decode(byte[] value) {
        List<Item> items = new ArrayList<>();
        int at = 0;
        while (at < value.length) {
            Item item = new Item(Kind.values()[value[at]], PageId.decode(value, at + 1));
            items.add(item);
            at += 1 + item.id.length();
        }
        return items;
    }
}
