package io.ringkv.cli.command.cluster;

import io.ringkv.client.KvException;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds the status of a cluster whose coordinators have no leader. Their state is stale, so the status comes from a
 * node, which reports the peers that it can reach.
 */
final class LeaderlessStatus {
    private LeaderlessStatus() {}

    /**
     * Returns the coordinator's reply unchanged if there is a leader or the cluster is still forming; otherwise a
     * node's status.
     */
    static Reply withNodeFallback(ClusterClient cluster, Reply coordinatorStatus) {
        if (!"no".equals(coordinatorStatus.field("led"))
                || coordinatorStatus.items().stream()
                        .anyMatch(item -> item.field("forming") != null)) {
            return coordinatorStatus;
        }
        List<Item> reasons = new ArrayList<>();
        coordinatorStatus.items().stream()
                .filter(item -> item.field("node") == null && item.field("slots") == null)
                .forEach(reasons::add);
        Reply nodeStatus = nodeStatus(cluster);
        if (nodeStatus == null) {
            reasons.add(0, Item.of("REASON").withText("no storage node answers; start the nodes"));
            return Reply.ok().with("health", "UNAVAILABLE").withItems(reasons);
        }
        reasons.addAll(nodeStatus.items());
        return nodeStatus.withItems(reasons);
    }

    private static @Nullable Reply nodeStatus(ClusterClient cluster) {
        List<Member> members = cluster.view().members();
        for (Member member :
                members.subList(0, Math.min(members.size(), CoordinatorStatus.PROBES_MAX))) {
            try {
                Reply status = cluster.sendChecked(
                        Request.of(Verb.STATUS),
                        Servers.node(member).address(),
                        CoordinatorStatus.PROBE_TIMEOUT);
                if (status.field(CoordinatorStatus.ANSWERED_BY_FIELD) != null) {
                    return status;
                }
            } catch (KvException e) {
                // Try the next node.
            }
        }
        return null;
    }
}
