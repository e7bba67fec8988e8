package io.ringkv.node.core.replication.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.cluster.peer.MessageLimit;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.request.forward.FrameReceiver;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.Traces;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.DirtySlots;
import io.ringkv.node.core.storage.slot.GroupState;
import io.ringkv.node.core.storage.slot.RecentRecords;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.StoredBytes;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.request.PermissionCache;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Backpressure in a consistency group, whose slots share their peers but catch up separately. */
class PrimaryRoleTest {
    private static final long TERM = 6;
    private static final int BACKLOG_BYTES_MAX = 100;

    private final MemoryAccount memory = new MemoryBudget(1 << 20).openAccount();
    private final ScriptedNetwork network = new ScriptedNetwork();
    private final List<Disk> voters = TestViews.voters("n1", "n2");
    private final Peer peer = new Peer(network, "n2", memory.reservation(Purpose.REPLICATION));
    private final GroupRole group = newGroup();
    private final PrimaryRole outOfSync = newRole(0);
    private final PrimaryRole inSync = newRole(1);

    private GroupRole newGroup() {
        MemoryStore store = new MemoryStore();
        Rows rows = new Rows(store, 0);
        GroupState state = new GroupState(
                store,
                SlotTable.load(store, StoreHealth.INTACT),
                rows,
                new RecentRecords(0, memory),
                Rules.ALL);
        NodeDisk disk = new NodeDisk() {
            @Override
            public void saveView(View view) {}

            @Override
            public void saveCatalog(Catalog catalog) {}

            @Override
            public void registered(long incarnation, boolean suspect) {}

            @Override
            public void sync(long batch) {}

            @Override
            public void markSuspectAndExit(StoreException cause) {
                throw cause;
            }
        };
        NodeConfig config = TestConfigs.of(List.of(), "", Durability.OS);
        return new GroupRole(TERM, state, new DurableEffects(rows, disk, config), Rules.ALL);
    }

    private PrimaryRole newRole(int slot) {
        PrimaryRole role = new PrimaryRole(
                new RoleTable(),
                new Slot(slot, new DirtySlots(), new StoredBytes()),
                new Assignment(TERM, "n1", 1, voters, List.of(), false, List.of()),
                voters.get(0),
                new OperationReplies(
                        network,
                        new FrameReceiver(network, new PermissionCache()),
                        new Traces(what -> {}),
                        memory,
                        () -> MessageLimit.NONE),
                Rules.ALL,
                busy -> {});
        group.add(role);
        role.followers(
                List.of(new Follower(role, voters.get(1), 1, peer, new FollowersOutOfSync())));
        return role;
    }

    @Test
    void a_backlog_holds_up_the_slots_whose_records_the_peer_gets() {
        inSync.followers().get(0).inSyncFrom(0);
        assertThat(inSync.followersKeepUp(BACKLOG_BYTES_MAX)).isTrue();

        peer.streamMessage(
                Request.builder(Verb.REPLICATE).value(new byte[1]),
                BACKLOG_BYTES_MAX + 1,
                position -> {});

        assertThat(inSync.followersKeepUp(BACKLOG_BYTES_MAX)).isFalse();
        assertThat(outOfSync.followersKeepUp(BACKLOG_BYTES_MAX)).isTrue();
    }
}
