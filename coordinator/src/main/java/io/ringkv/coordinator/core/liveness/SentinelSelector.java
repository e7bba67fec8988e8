package io.ringkv.coordinator.core.liveness;

import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.Sentinel;
import io.ringkv.protocol.view.View;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Maintains {@link View#sentinels}. A node that cannot serve clients leaves the list, and returns at its end, so clients
 * move only when their own node fails. Any node serves all keys, so safety does not depend on the choice.
 */
public final class SentinelSelector {

    private SentinelSelector() {}

    /** Returns the change of the list, if one is due. */
    public static List<MetadataRecord> records(View view, NodeStates states) {
        if (!view.formed()) {
            return List.of();
        }
        Set<Sentinel> selected = new LinkedHashSet<>();
        for (Sentinel listed : view.sentinels()) {
            int port = states.of(listed.node()).sentinelPort;
            // A new leader has no heartbeats yet, which is no reason to move clients.
            if ((port < 0 || port == listed.port()) && canServe(view, states, listed.node())) {
                selected.add(port < 0 ? listed : reported(states, listed.node()));
            }
        }
        for (Member member : view.members()) {
            NodeStates.Node node = states.of(member.id());
            if (member.shard() == 0
                    && node.sentinelPort > 0
                    && node.isRegistered(member.incarnation())
                    && node.unconnectedPeers.isKnown()
                    && canServe(view, states, member.id())) {
                selected.add(reported(states, member.id()));
            }
        }
        if (selected.stream().anyMatch(each -> !hasBrokenLink(view, states, each.node()))) {
            selected.removeIf(each -> hasBrokenLink(view, states, each.node()));
        }
        // Without a better node, clients stay where they are.
        List<Sentinel> next = selected.isEmpty()
                ? view.sentinels().stream().limit(1).toList()
                : List.copyOf(selected);
        return next.equals(view.sentinels())
                ? List.of()
                : List.of(new MetadataRecord.SentinelsChanged(next));
    }

    private static Sentinel reported(NodeStates states, String id) {
        NodeStates.Node node = states.of(id);
        return new Sentinel(id, node.sentinelPort, node.replicaPort);
    }

    private static boolean canServe(View view, NodeStates states, String node) {
        Member member = view.member(node);
        return member != null
                && member.state() == MemberState.UP
                && !"leaving".equals(states.of(node).unhealthyReason)
                && view.shardsOf(node).stream().noneMatch(shard -> states.of(shard.id()).stalled)
                && !isIsolated(view, node, states.of(node).unconnectedPeers);
    }

    private static boolean isIsolated(View view, String node, UnconnectedPeers unconnected) {
        return unconnected.hasAny() && view.reachableMinusUnreachable(node, unconnected::has) < 0;
    }

    /** Whether the node cannot reach a working primary. Both must report that, so that the other's failure moves no clients. */
    private static boolean hasBrokenLink(View view, NodeStates states, String node) {
        UnconnectedPeers unconnected = states.of(node).unconnectedPeers;
        return unconnected.hasAny()
                && view.members().stream()
                        .map(Member::id)
                        .anyMatch(other -> unconnected.has(other)
                                && states.of(other).unconnectedPeers.has(node)
                                && canServe(view, states, other));
    }
}
