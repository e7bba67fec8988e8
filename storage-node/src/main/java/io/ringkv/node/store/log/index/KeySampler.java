package io.ringkv.node.store.log.index;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Samples the keys of a slot in the order of the hash index, which needs no sorting, and does not depend on their names. */
public final class KeySampler {
    private static final int ENTRIES_PER_KEY_MAX = 16;

    /** Reading this many entries takes less time than sorting them. */
    private static final int SMALL_SLOT_ENTRIES = 512;

    private KeySampler() {}

    /** Whether a sample finds its keys soon. A slot may consist almost entirely of the pages of collections. */
    public static boolean suits(SlotIndex index, int slot, long keysInSlot) {
        return index.entries(slot) <= SMALL_SLOT_ENTRIES + ENTRIES_PER_KEY_MAX * keysInSlot;
    }

    /**
     * Returns up to this many keys that are in the key list; fewer only at the end of the slot.
     *
     * @param after the last key of the previous sample. If it has been removed, its page is read again
     */
    public static List<byte[]> sample(
            SlotIndex index, int slot, @Nullable KeyRef after, int count) {
        List<byte[]> keys = new ArrayList<>(count);
        long hash = after == null ? 0 : after.hash;
        HashPage page = index.page(slot, hash);
        int first = page == null || after == null ? 0 : page.find(after) + 1;
        while (page != null) {
            for (int i = first; i < page.count() && keys.size() < count; i++) {
                if (page.listed(i)) {
                    keys.add(page.key(i));
                }
            }
            hash = page.hashAfter(hash);
            page = hash == 0 || keys.size() == count ? null : index.page(slot, hash);
            first = 0;
        }
        return keys;
    }
}
