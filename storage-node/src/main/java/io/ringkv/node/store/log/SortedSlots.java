package io.ringkv.node.store.log;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.log.index.KeyChanges;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.OrderedKeys;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.index.SlotIndex;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Sorted key indexes for large slots. A scan sorts the keys of a small slot on demand. But a hash tag can bring any
 * number of keys into one slot, and databases 1–15 have one slot each. The order of such slots is maintained on each
 * write, so that a scan can start anywhere at once.
 */
final class SortedSlots {
    /** Sorting this many keys takes a fraction of a millisecond. */
    static final int SORT_ON_DEMAND_KEYS_MAX = 1_024;

    /** Ordering this many keys takes a few milliseconds. */
    private static final int LAZY_BUILD_KEYS_MAX = 10_000;

    /**
     * The maximum number of medium-sized slots with a sorted index. A store with more has few keys in each slot, but
     * very many in all.
     */
    static final int MEDIUM_ORDERS_MAX = 256;

    private static final int DATA = Records.number(RowSpace.DATA);

    private final PageMemory memory;
    private final SlotIndex index;
    private final IntFunction<OrderedKeys> keyLists;
    private final KeyChanges changes;
    private final OrderedKeys[][] orders = new OrderedKeys[Slots.ALL][];
    private final List<Watcher> cursors = new ArrayList<>();
    private int builtCount;
    private boolean hasStarted;

    /** A cursor that must not see later writes, and so records what they change. */
    interface Watcher {
        /** @param old the previous location of the key's row */
        void changed(KeyRef key, long old);
    }

    /**
     * @param keyLists the key list of each database
     * @param changes the caller must apply them before a cursor is used
     */
    SortedSlots(
            PageMemory memory,
            SlotIndex index,
            IntFunction<OrderedKeys> keyLists,
            KeyChanges changes) {
        this.changes = changes;
        this.keyLists = keyLists;
        this.memory = memory;
        this.index = index;
    }

    /** Returns null for a small slot. */
    @Nullable
    OrderedKeys of(int space, int slot) {
        buildIfLarge(slot, sortOnDemandKeysMax());
        OrderedKeys[] spaces = orders[slot];
        return spaces == null ? null : spaces[space];
    }

    /**
     * Builds the sorted indexes that would block a request if they were built lazily. Others are built when their slots
     * are used.
     */
    void started() {
        hasStarted = true;
        for (int slot = 0; slot < Slots.ALL; slot++) {
            buildIfLarge(slot, LAZY_BUILD_KEYS_MAX);
        }
    }

    /** A sorted index for every slot would be one more copy of all keys, and fill the heap with the leaves' entries. */
    private int sortOnDemandKeysMax() {
        return builtCount < MEDIUM_ORDERS_MAX ? SORT_ON_DEMAND_KEYS_MAX : LAZY_BUILD_KEYS_MAX;
    }

    private void buildIfLarge(int slot, int entriesMax) {
        if (orders[slot] == null && hasStarted && index.entries(slot) > entriesMax) {
            build(slot);
        }
    }

    /**
     * Records a change of a key's row.
     *
     * @param old its previous location
     * @param hasRow whether it has a row now
     */
    void changed(KeyRef key, long old, boolean hasRow) {
        for (int i = 0; i < cursors.size(); i++) {
            cursors.get(i).changed(key, old);
        }
        if (hasRow == (old != RowLocation.NONE)) {
            return;
        }
        OrderedKeys[] spaces = orders[key.slot];
        if (spaces == null) {
            buildIfLarge(key.slot, sortOnDemandKeysMax());
        } else if (hasRow) {
            changes.add(spaces[key.space], key);
        } else {
            changes.remove(spaces[key.space], key);
            freeIfSmall(key.slot);
        }
    }

    /** A slot that is a whole database starts from its key list, which lacks only tombstones and pages. */
    private void build(int slot) {
        changes.apply();
        int database = Slots.databaseOf(slot);
        OrderedKeys[] spaces = new OrderedKeys[SlotIndex.SPACES];
        for (int space = 0; space < SlotIndex.SPACES; space++) {
            spaces[space] = database > 0 && space == DATA
                    ? keyLists.apply(database).copy()
                    : new OrderedKeys(memory);
        }
        orders[slot] = spaces;
        builtCount++;
        index.forEach(slot, (page, i) -> {
            boolean isCopied = database > 0 && page.listed(i);
            boolean hasRow = page.location(i) != RowLocation.NONE;
            if (hasRow && !isCopied) {
                spaces[page.space(i)].add(slot, page.key(i));
            } else if (isCopied && !hasRow) {
                spaces[DATA].remove(page.key(i));
            }
        });
    }

    private void freeIfSmall(int slot) {
        OrderedKeys[] spaces = orders[slot];
        if (spaces != null
                && cursors.isEmpty()
                && index.entries(slot) < SORT_ON_DEMAND_KEYS_MAX / 4) {
            changes.apply();
            for (OrderedKeys order : spaces) {
                order.free();
            }
            orders[slot] = null;
            builtCount--;
        }
    }

    void opened(Watcher cursor) {
        cursors.add(cursor);
    }

    void closed(Watcher cursor) {
        cursors.remove(cursor);
    }
}
