package io.ringkv.node.core.service.copy;

import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.tree.PageId;

import java.util.LinkedHashSet;
import java.util.Set;

/** What has been written in one slot since the position of a live copy. */
final class SlotWrites {
    private static final int KEY_OVERHEAD_BYTES = 110;
    private static final int PAGE_BYTES = 90;

    private Set<Key> keys = new LinkedHashSet<>(2);
    private Set<PageId> pages = new LinkedHashSet<>(0);
    private long bytes;
    private boolean needsScan;
    private boolean lacksBase;

    Set<Key> keys() {
        return keys;
    }

    boolean hasWritten(PageId page) {
        return pages.contains(page);
    }

    long bytes() {
        return bytes;
    }

    /** Whether the keys and pages are not listed, and must be found by their versions. */
    boolean needsScan() {
        return needsScan;
    }

    /** Whether the copy may have other values than this primary had at the copy's position. */
    boolean lacksBase() {
        return lacksBase;
    }

    void add(Key key) {
        if (!needsScan && keys.add(key)) {
            bytes += KEY_OVERHEAD_BYTES + key.bytes().length;
        }
    }

    void add(PageId page) {
        if (!needsScan && pages.add(page)) {
            bytes += PAGE_BYTES;
        }
    }

    void addAll(SlotWrites others) {
        others.keys.forEach(this::add);
        others.pages.forEach(this::add);
        lacksBase |= others.lacksBase;
        if (others.needsScan) {
            requireScan();
        }
    }

    void requireScan() {
        if (!needsScan) {
            needsScan = true;
            keys = new LinkedHashSet<>(0);
            pages = new LinkedHashSet<>(0);
            bytes = 0;
        }
    }

    void dropBase() {
        lacksBase = true;
        requireScan();
    }
}
