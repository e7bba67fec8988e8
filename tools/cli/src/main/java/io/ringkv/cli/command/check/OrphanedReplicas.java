package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Counters;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.client.KvException;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.Map;

/**
 * Counts slot replicas left on nodes that are no longer in the replica set. Nodes drop them in the background, slowly
 * when busy. They are considered stuck once their number stops falling.
 */
final class OrphanedReplicas implements ProgressWaiter.Progress {

    private static final int STALLED_POLLS_MAX = 15;

    private final ClusterClient cluster;
    private long count;
    private boolean movesPending;
    private int stalledPolls;

    OrphanedReplicas(ClusterClient cluster) {
        this.cluster = cluster;
    }

    /** Counts the orphaned replicas on all reachable nodes. */
    OrphanedReplicas poll() {
        View view = cluster.view();
        long before = count;
        count = 0;
        for (Member member : Servers.members(view)) {
            count += Math.max(0, storedSlots(member) - assignedSlots(view, member.disk()));
        }
        stalledPolls = count < before ? 0 : stalledPolls + 1;
        movesPending = view.assignedSlots().stream()
                .anyMatch(assigned -> !assigned.assignment().next().isEmpty());
        return this;
    }

    /** Whether to stop waiting. While slots move, there are always some orphaned replicas. */
    boolean isDone() {
        return count == 0 || movesPending || stalledPolls > STALLED_POLLS_MAX;
    }

    /** Returns the number of stuck replicas. */
    long stuckCount() {
        return movesPending ? 0 : count;
    }

    @Override
    public long remaining() {
        return count;
    }

    @Override
    public String text() {
        return count + " replicas of moved slots are being dropped";
    }

    private static long assignedSlots(View view, Disk disk) {
        return view.assignedSlots().stream()
                .filter(assigned -> assigned.assignment().isVoterOrLearner(disk))
                .mapToLong(assigned -> assigned.slots().size())
                .sum();
    }

    private long storedSlots(Member member) {
        try {
            Map<String, Long> counters = Counters.of(cluster.sendChecked(
                    Request.of(Verb.STATS), Servers.node(member).address()));
            return counters.getOrDefault("slots-held", 0L)
                    + counters.getOrDefault("databases-held", 0L);
        } catch (KvException e) {
            // The scrub has already reported this node as unreachable.
            return 0;
        }
    }
}
