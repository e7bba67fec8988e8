package io.ringkv.node.core.service.copy;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.append.AppendListener;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.follow.Positions;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists the keys and pages that this primary writes between two rounds of a live copy. At the memory limit, one slot after the
 * other is marked for a scan instead, so a slow copy takes bounded memory and delays no write.
 */
final class WriteTracker implements AppendListener {
    private static final long BYTES_MAX = 64 << 20;

    /** The last record that was tracked in each slot. */
    private final Positions tracked = new Positions();

    /** Also covers the writes that were {@linkplain #take taken}, until they are released. */
    private final Reservation memory;

    private final @Nullable SlotWrites[] bySlot = new @Nullable SlotWrites[SlotSet.SLOTS];
    private final BitSet written = new BitSet(SlotSet.SLOTS);
    private long count;

    /** Starts at the current positions of these roles. */
    WriteTracker(List<PrimaryRole> roles, MemoryAccount account) {
        memory = account.reservation(Purpose.CHANGE_FEEDS);
        roles.forEach(role -> tracked.set(role.slotNumber(), role.newest()));
    }

    /** Returns the number of records so far. */
    long count() {
        return count;
    }

    boolean isEmpty() {
        return written.isEmpty();
    }

    @Override
    public void appended(PrimaryRole role, Key key, Row row) {
        int slot = role.slotNumber();
        checkTerm(role);
        tracked.set(slot, new Version(role.term(), row.sequence()));
        count++;
        SlotWrites writes = of(slot);
        long before = writes.bytes();
        int pageId = PageKeys.idOffsetOfPage(key.bytes());
        if (row.isFlushMark() || memory.bytes() > BYTES_MAX || memory.mustShrink()) {
            writes.requireScan();
        } else if (pageId >= 0 && row.isPage()) {
            writes.add(PageId.decode(key.bytes(), pageId));
        } else if ((row.holdsKey() || row.isTombstone()) && !PageKeys.isReserved(key.bytes())) {
            writes.add(key);
        }
        memory.add(writes.bytes() - before);
    }

    /** Notices a new term, before which another primary may have written the slot. */
    void checkTerm(PrimaryRole role) {
        int slot = role.slotNumber();
        Version last = tracked.of(slot);
        if (last.term() != role.term()) {
            // Even without writes, the copy's position must move to the new term.
            SlotWrites unused = of(slot);
            if (!Positions.isStartOfTerm(role, last)) {
                dropBase(slot);
            }
            tracked.set(slot, role.newest());
        }
    }

    /** For a slot whose writes were taken but are not sent, because it has another primary. */
    void forget(int slot) {
        tracked.set(slot, Version.NONE);
    }

    void dropBase(int slot) {
        SlotWrites writes = of(slot);
        memory.release(writes.bytes());
        writes.dropBase();
    }

    private SlotWrites of(int slot) {
        SlotWrites writes = bySlot[slot];
        if (writes == null) {
            writes = new SlotWrites();
            bySlot[slot] = writes;
            written.set(slot);
        }
        return writes;
    }

    /** Removes the writes so far, in the order of their slots. They must be released or given back. */
    Map<Integer, SlotWrites> take() {
        Map<Integer, SlotWrites> taken = new LinkedHashMap<>();
        for (int slot = written.nextSetBit(0); slot >= 0; slot = written.nextSetBit(slot + 1)) {
            taken.put(slot, of(slot));
            bySlot[slot] = null;
        }
        written.clear();
        return taken;
    }

    void release(Map<Integer, SlotWrites> taken) {
        taken.values().forEach(writes -> memory.release(writes.bytes()));
    }

    /** For a round that has failed. */
    void giveBack(Map<Integer, SlotWrites> taken) {
        release(taken);
        taken.forEach((slot, earlier) -> {
            SlotWrites later = of(slot);
            memory.release(later.bytes());
            earlier.addAll(later);
            bySlot[slot] = earlier;
            memory.add(earlier.bytes());
        });
    }

    void close() {
        memory.releaseAll();
    }
}
