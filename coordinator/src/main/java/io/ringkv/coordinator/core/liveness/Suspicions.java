package io.ringkv.coordinator.core.liveness;

import io.ringkv.hashing.Shards;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.function.Supplier;

/**
 * Evaluates the suspicions that nodes report from gossip. They shorten the timeout for a node whose heartbeats are
 * missing too, and never mark a node DOWN while its heartbeats arrive. One suspicion is not enough, because the link of
 * the suspecting node may be broken. Three are enough in a large cluster, where not every node probes every other.
 */
final class Suspicions {
    private static final int SUSPECTORS_ENOUGH = 3;

    private final NodeStates nodeStates;
    private final Supplier<View> view;
    private final long silenceNanos;

    /**
     * @param silenceNanos a suspect must have been silent for longer than this, and a node that suspects it must not
     */
    Suspicions(NodeStates nodeStates, Supplier<View> view, long silenceNanos) {
        this.nodeStates = nodeStates;
        this.view = view;
        this.silenceNanos = silenceNanos;
    }

    /** Whether a node whose last heartbeat arrived at this time counts as DOWN. */
    boolean confirm(long now, Member suspect, long lastHeartbeatAt) {
        if (now - lastHeartbeatAt <= silenceNanos) {
            return false;
        }
        long up = view.get().byNode().members().stream().filter(Member::isUp).count();
        long suspecting = view.get().members().stream()
                .filter(member -> member.isUp()
                        && !member.node().equals(suspect.node())
                        && suspects(now, member, suspect))
                .map(Member::node)
                .distinct()
                .count();
        return suspecting >= Math.max(2, Math.min(SUSPECTORS_ENOUGH, up / 2 + 1));
    }

    /** Each shard probes only some members, so any shard may report any shard of the suspect's node. */
    private boolean suspects(long now, Member reporter, Member suspect) {
        NodeStates.Node node = nodeStates.of(reporter.id());
        return now - node.lastHeartbeatAt <= silenceNanos
                && node.suspects.stream().anyMatch(id -> Shards.sameNode(id, suspect.id()));
    }
}
