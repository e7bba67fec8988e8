package io.ringkv.node.core;

import io.ringkv.model.cluster.ViewStatus;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code STATUS} on a node: its view, plus which other nodes it can reach, since the view is stale while no coordinator
 * responds. A node knows nothing about data loss or slots whose failover is blocked.
 */
final class NodeStatus implements ViewStatus.LocalKnowledge {
    private final NodeConfig config;
    private final DurableView views;
    private final Peers peers;
    private final CoordinatorLink coordinator;

    NodeStatus(NodeConfig config, DurableView views, Peers peers, CoordinatorLink coordinator) {
        this.config = config;
        this.views = views;
        this.peers = peers;
        this.coordinator = coordinator;
    }

    /** The reply names this node as its source, and the coordinators, which have the full status. */
    Reply status() {
        String coordinators = coordinator.all().stream()
                .map(to -> to.host() + ":" + to.port())
                .collect(Collectors.joining(","));
        Reply status = ViewStatus.of(views.view(), this).with("answered-by", config.node());
        return coordinators.isEmpty() ? status : status.with("coordinator", coordinators);
    }

    @Override
    public boolean reaches(Member member) {
        Peer peer = peers.get(member.id());
        return member.id().equals(config.id()) || peer != null && peer.ready();
    }

    /** Always true, since a node does not know which replicas another primary can reach. */
    @Override
    public boolean canServe(Assignment assignment) {
        return true;
    }

    @Override
    public @Nullable String problemOf(Member member) {
        return !member.isUp() || reaches(member)
                ? null
                : "does not answer " + config.node() + " at " + member.address();
    }

    /** Always 0, since only a coordinator knows about blocked slots. */
    @Override
    public int blockedSlots() {
        return 0;
    }

    @Override
    public List<Item> otherReasons() {
        View view = views.view();
        if (view.isNone()) {
            return List.of(Item.of("REASON")
                    .withText("this node has not joined its cluster yet, and serves no requests"
                            + " until then: " + coordinator.unregisteredReason()));
        }
        return coordinator.registered() || !view.formed()
                ? List.of()
                : List.of(Item.of("REASON")
                        .with("failover", "waits")
                        .withText(coordinator.unregisteredReason()));
    }
}
