package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

class LogTailTest {
    private static final int BYTES = 4_096;

    private final MemoryBudget budget = new MemoryBudget(16 * BYTES);
    private final MemoryAccount memory = budget.openAccount();
    private final LogTail tail = new LogTail(BYTES, memory);
    private final Slot slot = slotOf(tail);

    private static Slot slotOf(LogTail tail) {
        Slot slot = new Slot(1, new DirtySlots(), new StoredBytes());
        slot.useTail(tail);
        slot.markSynced(5, 0);
        return slot;
    }

    private static void write(Slot slot, int count) {
        for (int i = 0; i < count; i++) {
            slot.addToTail(Long.toString(slot.position()).getBytes(StandardCharsets.UTF_8));
            slot.applied(slot.position() + 1);
        }
    }

    /** Returns the number of changes, which must be the slot's newest, without a gap. */
    private long retained() {
        long position = slot.position();
        for (LogTail.Cursor changes = tail.changesOf(slot); changes.next(); ) {
            assertThat(changes.before()).isEqualTo(new Version(5, --position));
            assertThat(changes.key())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(Long.toString(position));
        }
        return slot.position() - position;
    }

    @Test
    void slots_share_a_bounded_ring() {
        Slot other = slotOf(tail);
        for (int i = 0; i < 1_000; i++) {
            write(slot, 1);
            write(other, 1);
        }
        assertThat(retained()).isBetween(60L, 82L);
        assertThat(memory.used(Purpose.LOG_TAIL)).isEqualTo(BYTES);
    }

    @Test
    void a_cursor_ends_where_its_entries_were_overwritten() {
        write(slot, 10);
        LogTail.Cursor changes = tail.changesOf(slot);
        assertThat(changes.next()).isTrue();
        write(slotOf(tail), 200);
        assertThat(changes.next()).isFalse();
    }

    @Test
    void the_tail_does_not_reach_past_a_key_that_did_not_fit() {
        write(slot, 10);
        slot.addToTail(new byte[BYTES]);
        write(slot, 2);
        assertThat(retained()).isEqualTo(2);
    }

    @Test
    void it_knows_where_the_slot_left_each_term() {
        write(slot, 3);
        slot.markSynced(7, 0);
        write(slot, 2);
        slot.startTransfer(9);
        slot.addToTail(new byte[1]);
        slot.markSynced(9, 40);
        assertThat(tail.lastPositionIn(slot, 5)).isEqualTo(new Version(5, 3));
        assertThat(tail.lastPositionIn(slot, 6)).isNull();
        assertThat(tail.lastPositionIn(slot, 7)).isEqualTo(new Version(7, 2));
        slot.reset();
        assertThat(tail.lastPositionIn(slot, 7)).isNull();
    }

    @Test
    void an_idle_shard_gives_memory_to_busy_ones() {
        write(slot, 1_000);
        write(slotOf(new LogTail(BYTES, budget.openAccount())), 1_000);
        write(slotOf(new LogTail(BYTES, budget.openAccount())), 1_000);
        tail.shrink();
        assertThat(budget.used(Purpose.LOG_TAIL))
                .isLessThanOrEqualTo(budget.limit(Purpose.LOG_TAIL));
        assertThat(retained()).isBetween(40L, 82L);
    }
}
