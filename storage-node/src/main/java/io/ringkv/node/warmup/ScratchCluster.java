package io.ringkv.node.warmup;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.SearchPort;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.shared.SharedState;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.access.BadRuleException;
import io.ringkv.protocol.access.CrossSlot;
import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.access.Settings;
import io.ringkv.protocol.access.User;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.ClusterSecret;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.ShardGroup;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.Address;
import io.ringkv.runtime.process.DirectoryTrees;
import io.ringkv.runtime.stats.SlowLog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A few nodes within this process, on loopback ports that need a random password. They use real sockets and files, because
 * the JIT compiler discards code that meets other classes than it has seen.
 */
final class ScratchCluster implements AutoCloseable {
    /** Only the first slots and the transaction log are assigned, because each takes time to start. */
    static final int SLOTS = 192;

    private static final long TERM = 1;

    private final ScratchSettings settings;
    private final Consumer<Throwable> onFailure;
    private final String password = PasswordHash.randomHex(32);
    private final List<ServerLoop> loops = new ArrayList<>();
    private final List<KeyValueStore> stores = new ArrayList<>();

    ScratchCluster(ScratchSettings settings, Consumer<Throwable> onFailure) {
        this.settings = settings;
        this.onFailure = onFailure;
    }

    void start(int nodes) throws IOException {
        CrossSlot crossSlot = nodes == 1 && settings.isStrict().getAsBoolean()
                ? CrossSlot.STRICT
                : CrossSlot.RELAXED;
        Users users = users().with(Settings.NONE.with(Setting.CROSS_SLOT, crossSlot.toString()));
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            members.add(new Member(
                    "scratch" + i,
                    "d" + i,
                    1,
                    Address.LOOPBACK,
                    listen().boundPort(),
                    "",
                    1,
                    MemberState.UP,
                    0,
                    false));
        }
        ServerLoop coordinator = listen();
        coordinator.run(new FixedCoordinator(
                coordinator.network(), viewOf(members), users, new ClusterSecret(password)));
        for (int i = 0; i < nodes; i++) {
            startNode(loops.get(i), config(members.get(i), coordinator.boundPort()), users);
        }
    }

    /** Returns the ports of the nodes, and last that of their coordinator. */
    List<Integer> ports() {
        return loops.stream().map(ServerLoop::boundPort).toList();
    }

    String password() {
        return password;
    }

    private Users users() {
        try {
            return Users.NONE.with(
                    User.DEFAULT,
                    List.of(
                            "resetpass",
                            "#" + PasswordHash.ofGenerated(password).text()));
        } catch (BadRuleException e) {
            throw new IllegalStateException(e);
        }
    }

    private ServerLoop listen() throws IOException {
        ServerLoop loop = ServerLoop.create(
                "warm-up",
                new ShardGroup(settings.memory()),
                0,
                settings.bounds().limits(),
                SlowLog.SLOW_AFTER,
                onFailure);
        loops.add(loop);
        loop.bind(Address.LOOPBACK, 0);
        return loop;
    }

    private static View viewOf(List<Member> members) {
        List<Disk> disks = members.stream()
                .map(member -> new Disk(member.id(), member.dataId()))
                .toList();
        List<View.AssignedSlots> assigned = new ArrayList<>();
        int share = SLOTS / members.size();
        for (int i = 0; i < members.size(); i++) {
            assigned.add(new View.AssignedSlots(
                    new Assignment(
                            TERM, members.get(i).id(), 1, disks, List.of(), false, List.of()),
                    SlotSet.parse(i * share + "-" + ((i + 1) * share - 1)
                            + (i == 0 ? "," + Slots.TRANSACTION_LOG : ""))));
        }
        return new View("scratch", "", TERM, members.size(), 1, members, assigned, EpochGaps.NONE);
    }

    private NodeConfig config(Member self, int coordinatorPort) {
        return new NodeConfig(
                self.id(),
                1,
                self.dataId(),
                self.incarnation(),
                0,
                StoreHealth.EMPTY,
                self.host(),
                self.port(),
                0,
                0,
                0,
                List.of(new NodeConfig.Endpoint(Address.LOOPBACK, coordinatorPort)),
                "",
                1,
                "",
                0,
                password,
                settings.durability(),
                settings.leases(),
                NodeTiming.DEFAULT,
                settings.bounds(),
                StoreLimit.NONE,
                Rules.ALL);
    }

    private void startNode(ServerLoop loop, NodeConfig config, Users users) {
        KeyValueStore store =
                StoreKind.LOG.open(settings.directory().resolve(config.id()), false, () -> 1);
        stores.add(store);
        NodeCore core = NodeCore.create(
                config,
                new NodePorts(
                        loop.network(),
                        store,
                        new ScratchDisk(loop),
                        System::currentTimeMillis,
                        new SplittableRandom(),
                        settings.background().apply(loop),
                        SearchPort.NONE,
                        loop.memory(),
                        new SharedState(settings.memory()),
                        event -> {}));
        core.restore(users);
        loop.run(core);
    }

    @Override
    public void close() throws IOException {
        loops.forEach(ServerLoop::close);
        stores.forEach(KeyValueStore::close);
        DirectoryTrees.delete(settings.directory());
    }
}
