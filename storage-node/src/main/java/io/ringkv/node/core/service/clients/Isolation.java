package io.ringkv.node.core.service.clients;

import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.port.Journal;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Closes the connections of Redis clients while this node is in a minority. Those clients look for another node when their
 * connection closes, but not after an error reply. Clients that have sent {@code READONLY} stay, for stale reads.
 */
public final class Isolation {

    /**
     * Silent peers count as unreachable after two seconds. Two more let the coordinator declare dead ones DOWN, and still
     * end before the first waiting request times out.
     */
    private static final long DELAY_NANOS = 2_000_000_000L;

    /** A new connection has at least this long to send {@code READONLY}. */
    private static final long CLOSE_INTERVAL_NANOS = 250_000_000L;

    private final String node;
    private final Network network;
    private final Journal journal;
    private final DurableView views;
    private final Peers peers;
    private final CoordinatorLink coordinator;
    private Consumer<Boolean> onChange = isolated -> {};
    private Consumer<Boolean> onCoordinatorChange = registered -> {};
    private boolean hadCoordinator;
    private Set<Long> closeNext = new TreeSet<>();
    private boolean isIsolated;
    private long connectedAt;
    private long closedAt;

    public Isolation(
            NodeConfig config,
            NodePorts ports,
            DurableView views,
            Peers peers,
            CoordinatorLink coordinator) {
        this.node = config.node();
        this.network = ports.network();
        this.journal = ports.journal();
        this.views = views;
        this.peers = peers;
        this.coordinator = coordinator;
    }

    public void onChange(Consumer<Boolean> listener) {
        onChange = listener;
    }

    public void onCoordinatorChange(Consumer<Boolean> listener) {
        onCoordinatorChange = listener;
    }

    public void tick(long now) {
        if (coordinator.registered() != hadCoordinator) {
            hadCoordinator = coordinator.registered();
            onCoordinatorChange.accept(hadCoordinator);
        }
        if (!isInMinority()) {
            connectedAt = now;
        }
        boolean wasIsolated = isIsolated;
        isIsolated = now - connectedAt > DELAY_NANOS;
        if (isIsolated != wasIsolated) {
            journal.event(
                    isIsolated
                            ? "this node is isolated from most others, and closes the connections of Redis clients"
                            : "this node is no longer isolated");
            onChange.accept(isIsolated);
        }
        if (isIsolated && (!wasIsolated || now - closedAt >= CLOSE_INTERVAL_NANOS)) {
            List<Long> clients = network.redisClients(false);
            clients.stream()
                    .filter(client -> !wasIsolated || closeNext.contains(client))
                    .forEach(network::abort);
            closeNext = new TreeSet<>(clients);
            closedAt = now;
        }
    }

    /** Of two equal halves, that with the coordinator keeps its clients. */
    private boolean isInMinority() {
        int margin =
                views.view().reachableMinusUnreachable(node, id -> peers.of(id).isUnreachable());
        return margin < 0 || (margin == 0 && !coordinator.registered());
    }
}
