package io.ringkv.coordinator.core.liveness;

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
        int up = 0;
        int suspecting = 0;
        for (Member member : view.get().members()) {
            NodeStates.Node node = nodeStates.of(member.id());
            up += member.isUp() ? 1 : 0;
            boolean counts = member.isUp() && now - node.lastHeartbeatAt <= silenceNanos;
            suspecting += counts && node.suspects.contains(suspect.id()) ? 1 : 0;
        }
        return suspecting >= Math.max(2, Math.min(SUSPECTORS_ENOUGH, up / 2 + 1));
    }
}
