package io.ringkv.node.core.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Shards;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.port.StoreHealth;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Node n2 has 14 shards, of which n2@3 has the replica of n1's slot. */
class HeartbeatTargetsTest {
    private static final int SHARDS = 14;

    private final NodeConfig config = TestConfigs.of(
            List.of("coordinator"), "", Durability.OS, StoreHealth.EMPTY, NodeBounds.DEFAULT);
    private final Map<String, Peer> peers = new TreeMap<>();
    private final HeartbeatTargets targets = new HeartbeatTargets(config);
    private long now;

    @BeforeEach
    void connect() {
        Reservation memory =
                new MemoryBudget(1 << 20).openAccount().reservation(Purpose.REPLICATION);
        for (int shard = 0; shard < SHARDS; shard++) {
            Peer peer = new Peer(new ScriptedNetwork(), Shards.id("n2", shard), memory);
            peer.opened(now, "d2", 2, Long.MAX_VALUE);
            peers.put(peer.id(), peer);
        }
        targets.update(
                TestViews.view(5, 5, "n1", TestViews.voters("n1", "n2@3"), List.of()), peers);
    }

    /** Returns the recipients of the next heartbeat, of which all but one reply. */
    private List<String> heartbeat(boolean isBusy, String silent) {
        now += config.timing().heartbeatNanos();
        List<Peer> chosen = targets.choose(now, isBusy);
        chosen.stream()
                .filter(peer -> !peer.id().equals(silent))
                .forEach(peer -> peer.markReceived(now + 1));
        return chosen.stream().map(Peer::id).toList();
    }

    @Test
    void an_idle_shard_sends_few_heartbeats_and_only_a_dead_connection_times_out() {
        for (int i = 0; i < 2 * SHARDS; i++) {
            assertThat(heartbeat(false, "n2@7")).contains("n2", "n2@3").hasSizeLessThan(5);
        }
        assertThat(peers.values())
                .filteredOn(
                        peer -> now - peer.lastReceivedAt() > config.timing().peerSilenceNanos())
                .extracting(Peer::id)
                .containsExactly("n2@7");
    }

    @Test
    void every_connection_is_tested_while_requests_are_in_flight_or_the_node_is_late() {
        assertThat(heartbeat(true, "n2")).hasSize(SHARDS);
        assertThat(heartbeat(false, "n2")).hasSize(SHARDS);
    }
}
