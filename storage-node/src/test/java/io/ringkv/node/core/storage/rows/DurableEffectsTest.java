package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class DurableEffectsTest {
    private static final long MS = 1_000_000L;

    private final Rows rows = new Rows(new MemoryStore(), 1 << 20);
    private final List<Long> syncs = new ArrayList<>();
    private final List<String> released = new ArrayList<>();
    private int concurrentSyncs = 1;

    private DurableEffects durableEffects(Durability durability) {
        NodeDisk disk = new NodeDisk() {
            @Override
            public void registered(long incarnation, boolean doubtful) {
                throw new AssertionError("not part of this test");
            }

            @Override
            public void markSuspectAndExit(StoreException why) {
                throw new AssertionError("not part of this test", why);
            }

            @Override
            public void saveCatalog(Catalog catalog) {}

            @Override
            public void saveView(View view) {
                throw new AssertionError("rows are synced, not views");
            }

            @Override
            public void sync(long batch) {
                syncs.add(batch);
            }

            @Override
            public int concurrentSyncs() {
                return concurrentSyncs;
            }
        };
        return new DurableEffects(rows, disk, TestConfigs.of(List.of(), "", durability));
    }

    private void write(DurableEffects durableEffects, String effect) {
        rows.putSlotMetadata(1, new byte[] {1});
        durableEffects.afterTurn(() -> released.add(effect));
    }

    @Test
    void with_fsync_nothing_is_sent_before_the_sync_of_its_turn() {
        DurableEffects durableEffects = durableEffects(Durability.FSYNC);
        write(durableEffects, "a");
        durableEffects.endTurn(0);
        write(durableEffects, "b");
        durableEffects.endTurn(MS);
        assertThat(released).isEmpty();
        assertThat(syncs).as("many turns share one sync").containsExactly(1L);
        durableEffects.synced(2 * MS, 1);
        assertThat(released).containsExactly("a");
        assertThat(syncs).containsExactly(1L, 2L);
        durableEffects.synced(3 * MS, 2);
        assertThat(released).containsExactly("a", "b");
    }

    @Test
    void overlapping_syncs_are_limited_and_may_complete_in_any_order() {
        concurrentSyncs = 2;
        DurableEffects durableEffects = durableEffects(Durability.FSYNC);
        for (String effect : List.of("a", "b", "c", "d")) {
            write(durableEffects, effect);
            durableEffects.endTurn(0);
        }
        assertThat(syncs).containsExactly(1L, 2L);

        durableEffects.synced(MS, 2);
        assertThat(released).containsExactly("a", "b");
        assertThat(syncs).containsExactly(1L, 2L, 4L);

        durableEffects.synced(MS, 4);
        durableEffects.synced(MS, 1);
        durableEffects.afterTurn(() -> released.add("nothing new"));
        durableEffects.endTurn(MS);
        assertThat(released).containsExactly("a", "b", "c", "d", "nothing new");
        assertThat(syncs).hasSize(3);
    }

    @Test
    void with_an_interval_effects_are_released_at_the_end_of_the_turn_and_syncs_follow() {
        DurableEffects durableEffects = durableEffects(Durability.INTERVAL);
        write(durableEffects, "a");
        durableEffects.endTurn(200 * MS);
        assertThat(released).containsExactly("a");
        assertThat(syncs).hasSize(1);
        durableEffects.synced(201 * MS, 1);
        write(durableEffects, "b");
        durableEffects.endTurn(250 * MS);
        assertThat(syncs).as("not before the interval is over").hasSize(1);
        durableEffects.endTurn(301 * MS);
        assertThat(syncs).hasSize(2);
    }

    @Test
    void after_sync_forces_a_sync_in_every_durability_mode() {
        for (Durability durability : Durability.values()) {
            released.clear();
            syncs.clear();
            DurableEffects durableEffects = durableEffects(durability);
            rows.putSlotMetadata(1, new byte[] {1});
            durableEffects.afterSync(() -> released.add("synced"));
            durableEffects.endTurn(MS);
            assertThat(released).isEmpty();
            assertThat(syncs).hasSize(1);
            durableEffects.synced(2 * MS, syncs.get(0));
            assertThat(released).containsExactly("synced");
            durableEffects.afterSync(() -> released.add("nothing new"));
            durableEffects.endTurn(3 * MS);
            assertThat(released).containsExactly("synced", "nothing new");
        }
    }

    @Test
    void with_os_durability_nothing_is_synced() {
        DurableEffects durableEffects = durableEffects(Durability.OS);
        write(durableEffects, "a");
        durableEffects.endTurn(1000 * MS);
        assertThat(released).containsExactly("a");
        assertThat(syncs).isEmpty();
    }
}
