package io.ringkv.node.store.log.index;

import io.ringkv.hashing.Slots;

import org.jspecify.annotations.Nullable;

/**
 * Iterates over all pages of the index while it changes. It advances in hash order, and a key's hash never changes, so
 * it visits every entry that is not removed at least once.
 */
public final class IndexWalk {
    private final SlotIndex index;
    private int slot;
    private long hash;
    private int pageSlot;

    public IndexWalk(SlotIndex index) {
        this.index = index;
    }

    /** Returns the next page, or null at the end. */
    @Nullable
    public HashPage next() {
        while (slot < Slots.ALL) {
            pageSlot = slot;
            HashPage page = index.page(slot, hash);
            hash = page == null ? 0 : page.hashAfter(hash);
            if (hash == 0) {
                slot++;
            }
            if (page != null) {
                return page;
            }
        }
        return null;
    }

    /** Returns the slot of the page that was returned last. */
    public int slot() {
        return pageSlot;
    }
}
