package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;

import org.junit.jupiter.api.Test;

class SlotTest {
    @Test
    void a_suspect_replica_of_the_consistency_group_stays_suspect_until_the_group_has_moved_away() {
        Slot log = new SlotTable().get(Slots.TRANSACTION_LOG);
        log.keepSuspect(true);

        log.markSynced(5, 0);
        assertThat(log.suspect()).isTrue();

        log.reset();
        assertThat(log.suspect()).isFalse();
    }
}
