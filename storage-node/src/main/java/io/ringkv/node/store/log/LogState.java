package io.ringkv.node.store.log;

import io.ringkv.hashing.Slots;
import io.ringkv.node.store.log.index.KeyChanges;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.OrderedKeys;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.index.SlotIndex;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;

/**
 * The in-memory state that the log's records produce: the location of each row, the key list of each database, and the
 * key order of large slots.
 */
final class LogState {
    final SlotIndex index;
    final SortedSlots orders;
    final Prefetch prefetch;
    final SlotRows slotRows = new SlotRows();
    private final Segments segments;
    private final OrderedKeys[] keyList = new OrderedKeys[Slots.DATABASES];
    private final KeyChanges keyChanges;
    private final KeyRef key;

    private boolean isReplaying = true;

    LogState(PageMemory memory, Segments segments, long seed) {
        this.index = new SlotIndex(memory, seed);
        this.keyChanges = new KeyChanges(memory);
        this.orders = new SortedSlots(memory, index, this::keyList, keyChanges);
        this.segments = segments;
        this.key = new KeyRef(seed);
        this.prefetch = new Prefetch(index, slotRows, seed);
        for (int database = 0; database < Slots.DATABASES; database++) {
            keyList[database] = new OrderedKeys(memory);
        }
    }

    OrderedKeys keyList(int database) {
        return keyList[database];
    }

    /**
     * Applies the records of a complete batch.
     *
     * @param offset where the batch starts in its segment
     */
    void apply(byte[] data, int batch, Segment segment, long offset) {
        int end = batch + Records.batchLength(data, batch);
        int prefetched = 0;
        int keys = 0;
        for (int record = batch + Records.BATCH_HEADER_BYTES; record < end; ) {
            if (record >= prefetched) {
                prefetched = prefetch.from(data, record, end, true);
                keys = 0;
            }
            int size = Records.size(data, record);
            if (Records.space(data, record) == SlotRows.SPACE) {
                slotRows.apply(data, record);
            } else {
                apply(
                        data,
                        record,
                        keys++,
                        RowLocation.of(segment.handle, offset + record - batch, size));
            }
            record += size;
        }
        keyChanges.apply();
    }

    /** @param number that of the key in the {@link Prefetch} */
    private void apply(byte[] data, int record, int number, long location) {
        int changes = Records.changes(data, record);
        key.set(data, record, prefetch.hash(number));
        if ((changes & Records.PUT) != 0) {
            segments.addLive(location);
            replaced(prefetch.put(number, key, location), true);
        } else if ((changes & Records.DELETE) != 0) {
            replaced(index.remove(key), false);
        }
        if ((changes & Records.LIST) != 0) {
            addToKeyList();
        } else if ((changes & Records.UNLIST) != 0) {
            removeFromKeyList();
        }
    }

    /**
     * During replay, the saved hash pages and the saved key list may be from different moments, so the list is updated
     * even if the page's flag is unchanged. The log has all changes in between.
     */
    private void addToKeyList() {
        if (index.setListed(key, true) || isReplaying) {
            keyChanges.add(keyList[Slots.databaseOf(key.slot)], key);
        }
    }

    private void removeFromKeyList() {
        if (index.setListed(key, false) || isReplaying) {
            keyChanges.remove(keyList[Slots.databaseOf(key.slot)], key);
        }
    }

    /** Call this method once the log has been replayed. */
    void finishReplay() {
        isReplaying = false;
        orders.started();
    }

    /** Records that a row was copied to another location. It is ignored if the key has a newer row. */
    void moved(KeyRef row, long from, long to) {
        if (index.move(row, from, to)) {
            segments.removeLive(from);
            segments.addLive(to);
        }
    }

    private void replaced(long old, boolean hasRow) {
        if (old != RowLocation.NONE) {
            segments.removeLive(old);
        }
        orders.changed(key, old, hasRow);
    }
}
