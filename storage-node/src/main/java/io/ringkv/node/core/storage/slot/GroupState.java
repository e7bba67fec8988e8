package io.ringkv.node.core.storage.slot;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.ConsistencyGroup;
import io.ringkv.protocol.view.View;

import java.util.Arrays;

/**
 * This store's position in the write order of the consistency group: a term, and the number of its records. A <i>complete</i>
 * store has exactly the writes up to there. A <i>partial</i> one has been changed slot by slot since (rule S4).
 *
 * <p>The row is {@code term 8 | records 8 | partial 1}, and is part of every batch with records of the group.
 */
public final class GroupState {
    private static final byte[] KEY = {'g'};
    private static final int RECORDS_AT = 8;
    private static final int PARTIAL_AT = 16;

    private final SlotTable slots;
    private final Rows rows;
    private final RecentRecords recent;
    private final Rules rules;
    private long term;
    private long records;
    private boolean isPartial = true;
    private boolean isUnsaved;

    public GroupState(
            KeyValueStore store, SlotTable slots, Rows rows, RecentRecords recent, Rules rules) {
        this.slots = slots;
        this.rows = rows;
        this.recent = recent;
        this.rules = rules;
        byte[] row = store.get(RowSpace.SLOT, 0, KEY);
        if (row != null) {
            term = Bytes.getLong(row, 0);
            records = Bytes.getLong(row, RECORDS_AT);
            isPartial = row[PARTIAL_AT] != 0;
        }
        rows.beforeWriting(batch -> {
            if (isUnsaved) {
                save();
            }
        });
    }

    public static boolean isKey(byte[] key) {
        return Arrays.equals(key, KEY);
    }

    public RecentRecords recent() {
        return recent;
    }

    public Version position() {
        return new Version(term, records);
    }

    public boolean isCompleteIn(ConsistencyGroup group) {
        return !isPartial && term >= group.since();
    }

    /** Returns this state in the form of a slot's report, in which a partial store is transferring. It visits all slots. */
    public SlotReport report(View view) {
        boolean isOfGroup = term >= view.group().since();
        boolean isSuspect = false;
        boolean isComplete = isCompleteIn(view.group());
        for (Slot slot : slots.of(view.groupSlots())) {
            isSuspect |= slot.suspect();
            // A slot that has moved away has no term.
            isComplete &= slot.syncedTerm() >= term && !slot.isInstalling();
        }
        return new SlotReport(
                Slots.TRANSACTION_LOG,
                isOfGroup ? term : 0,
                isOfGroup ? records : 0,
                !isComplete,
                isSuspect,
                0);
    }

    public void advance(int count) {
        records += count;
        isUnsaved = true;
    }

    /** Call this before a slot changes by anything but the group's next record. */
    public void markPartial() {
        if (!isPartial && rules.isEnabled(Rule.S4)) {
            isPartial = true;
            save();
        }
    }

    /** Some complete store must have the position that a partial one keeps, or no recovery could find a source. */
    public void markPartial(Version source) {
        if (source.compareTo(position()) < 0) {
            term = source.term();
            records = source.sequence();
            save();
        }
        markPartial();
    }

    public void markComplete(Version position) {
        term = position.term();
        records = position.sequence();
        isPartial = false;
        save();
        keepSuspect(false);
    }

    /** A suspect store may have forgotten its position, so it must not count again slot by slot. */
    public void keepSuspect(boolean keeps) {
        slots.get(Slots.TRANSACTION_LOG).keepSuspect(keeps);
    }

    private void save() {
        byte[] row = new byte[PARTIAL_AT + 1];
        Bytes.putLong(row, 0, term);
        Bytes.putLong(row, RECORDS_AT, records);
        row[PARTIAL_AT] = (byte) (isPartial ? 1 : 0);
        rows.batch(0).put(RowSpace.SLOT, 0, KEY, row);
        isUnsaved = false;
    }
}
