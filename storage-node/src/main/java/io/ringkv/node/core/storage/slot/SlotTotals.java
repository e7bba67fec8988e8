package io.ringkv.node.core.storage.slot;

import io.ringkv.hashing.Slots;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * The sums of all slots' counts. A slot leaves them at its first change, and the next query adds it again. So writes do almost
 * no work for them, and a query visits only the slots that have changed since the last one.
 */
public final class SlotTotals {
    /** The sums over those slots of one database of which this node is the primary. */
    public static final class Database {
        private final BitSet withKeys = new BitSet();
        private final BitSet mayExpire = new BitSet();
        private long keys;
        private long flushedKeys;
        private long expiryCandidates;

        public long keys() {
            return keys;
        }

        public long flushedKeys() {
            return flushedKeys;
        }

        /** Callers must not change the set. */
        public BitSet slotsWithKeys() {
            return withKeys;
        }

        /** Returns the slots that may have keys with a time to live. Callers must not change the set. */
        public BitSet slotsThatMayExpire() {
            return mayExpire;
        }

        /** Returns the number of keys in {@link #slotsThatMayExpire}. */
        public long expiryCandidates() {
            return expiryCandidates;
        }

        private void add(int slot, SlotCounts counts, int sign) {
            boolean expires = counts.firstExpiryMs() != Long.MAX_VALUE;
            keys += sign * counts.keys();
            flushedKeys += sign * counts.flushedKeys();
            expiryCandidates += expires ? sign * counts.keys() : 0;
            if (counts.keys() > 0) {
                withKeys.set(slot, sign > 0);
                mayExpire.set(slot, sign > 0 && expires);
            }
        }
    }

    /** The sums over all slots on this disk. */
    public record Stored(
            long keys, long primaryKeys, long flushedKeys, long pages, long tombstones) {}

    private final SlotTable slots;
    private final IntPredicate isPrimary;
    private final Database[] databases = new Database[Slots.DATABASES];
    private final BitSet missing = new BitSet(Slots.ALL);
    private final BitSet addedAsPrimary = new BitSet(Slots.ALL);
    private long keys;
    private long flushedKeys;
    private long pages;
    private long tombstones;

    /** @param isPrimary whoever changes its result for a slot must call {@link SlotCounts#leaveTotals} */
    public SlotTotals(SlotTable slots, IntPredicate isPrimary) {
        this.slots = slots;
        this.isPrimary = isPrimary;
        Arrays.setAll(databases, any -> new Database());
        missing.set(0, Slots.ALL);
    }

    /** The result is valid until the next write. */
    public Database ofDatabase(int database) {
        addMissing();
        return databases[database];
    }

    /** Returns the sums of a database that has only this slot. */
    public Database ofSlot(int slot) {
        Database single = new Database();
        if (isPrimary.test(slot)) {
            single.add(slot, slots.get(slot).counts(), 1);
        }
        return single;
    }

    public Stored stored() {
        addMissing();
        return new Stored(
                keys,
                Arrays.stream(databases).mapToLong(Database::keys).sum(),
                flushedKeys,
                pages,
                tombstones);
    }

    void remove(int slot, SlotCounts counts) {
        add(slot, counts, -1);
        missing.set(slot);
    }

    private void addMissing() {
        for (int slot = missing.nextSetBit(0); slot >= 0; slot = missing.nextSetBit(slot + 1)) {
            SlotCounts counts = slots.get(slot).counts();
            addedAsPrimary.set(slot, isPrimary.test(slot));
            add(slot, counts, 1);
            counts.joinTotals(this, slot);
        }
        missing.clear();
    }

    private void add(int slot, SlotCounts counts, int sign) {
        keys += sign * counts.keys();
        flushedKeys += sign * counts.flushedKeys();
        pages += sign * counts.pages();
        tombstones += sign * counts.tombstones();
        if (addedAsPrimary.get(slot)) {
            databases[Slots.databaseOf(slot)].add(slot, counts, sign);
        }
    }
}
