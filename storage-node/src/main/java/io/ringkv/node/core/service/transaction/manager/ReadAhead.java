package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Chooses pages to fetch before they are needed, because a run misses only one page of a collection at a time. Once it has
 * missed two children of one page, it gets the others too. A run that keeps using pages probably reads whole
 * collections, and gets any pages that are known.
 */
final class ReadAhead {
    private static final int USED_PAGES_MIN = 256;
    private static final int PAGES_PER_FETCH = 256;

    private static final class Children {
        final List<Key> keys = new ArrayList<>();
        int misses;
    }

    private final Map<Key, Children> siblings = new LinkedHashMap<>();

    /** The sizes of the pages that were chosen and have not been used; 0 until they arrive. */
    private final Map<Key, Long> unused = new LinkedHashMap<>();

    private long unusedBytes;

    long unusedBytes() {
        return unusedBytes;
    }

    /** Adds pages to the slot's wanted keys, unless too many bytes have been fetched in vain. */
    void extend(LockedSlot slot, long unusedBytesMax) {
        slot.newParents.forEach(parent -> addChildren(slot, parent));
        slot.newParents.clear();
        for (Key missed : slot.firstWanted(PAGES_PER_FETCH)) {
            Children children = siblings.get(missed);
            if (children != null && ++children.misses == 2 && unusedBytes < unusedBytesMax) {
                children.keys.forEach(key -> choose(slot, key));
            }
        }
        while (slot.usedPages.size() > USED_PAGES_MIN
                && unused.size() < 2 * slot.usedPages.size()
                && unusedBytes < unusedBytesMax
                && slot.wanted.size() < PAGES_PER_FETCH
                && !slot.knownPages.isEmpty()) {
            choose(slot, slot.knownPages.remove());
        }
    }

    private void choose(LockedSlot slot, Key page) {
        if (!slot.has(page) && slot.wanted.add(page)) {
            unused.put(page, 0L);
        }
    }

    private void addChildren(LockedSlot slot, Row parent) {
        Children children = new Children();
        for (PageId child :
                parent.isPage() ? Page.childrenOf(parent.value()) : Head.childrenOf(parent)) {
            Key key = new Key(slot.number, child.rowKey(slot.number));
            slot.knownPages.add(key);
            children.keys.add(key);
            siblings.put(key, children);
        }
    }

    void fetched(Key key, long bytes) {
        unusedBytes += unused.replace(key, bytes) == null ? 0 : bytes;
    }

    void used(Key page) {
        unusedBytes -= Objects.requireNonNullElse(unused.remove(page), 0L);
    }
}
