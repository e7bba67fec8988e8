package io.ringkv.client.command.check;

import io.ringkv.client.KvException;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.Waiting;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import java.util.Set;

/**
 * Counts slot replicas left on nodes that are no longer in the replica set. Nodes drop them in the background, slowly
 * when busy. They are considered stuck once their number stops falling.
 */
final class OrphanedCopies implements Waiting.Progress {
    private static final Set<String> HELD = Set.of("slots-held", "databases-held");
    private static final int LOOKS_ALIKE_MAX = 15;

    private final Cluster cluster;
    private long count;
    private boolean slotsMove;
    private int looksAlike;

    OrphanedCopies(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Counts the orphaned replicas on all reachable nodes. */
    OrphanedCopies look() {
        View view = cluster.view();
        long before = count;
        count = 0;
        for (Member member : view.members()) {
            if (member.state() != MemberState.REMOVED) {
                count += Math.max(0, held(cluster, member) - due(view, member.disk()));
            }
        }
        looksAlike = count < before ? 0 : looksAlike + 1;
        slotsMove = view.shares().stream()
                .anyMatch(share -> !share.assignment().next().isEmpty());
        return this;
    }

    /** Whether to stop waiting. While slots move, there are always some orphaned replicas. */
    boolean over() {
        return count == 0 || slotsMove || looksAlike > LOOKS_ALIKE_MAX;
    }

    /** Returns the number of stuck replicas. */
    long left() {
        return slotsMove ? 0 : count;
    }

    @Override
    public long remaining() {
        return count;
    }

    @Override
    public String text() {
        return count + " replicas of moved slots are being dropped";
    }

    private static long due(View view, Disk disk) {
        return view.shares().stream()
                .filter(share -> share.assignment().holds(disk))
                .mapToLong(share -> share.slots().size())
                .sum();
    }

    private static long held(Cluster cluster, Member member) {
        try {
            HostAndPort address = new HostAndPort(member.host(), member.port());
            Reply stats = Cluster.good(cluster.ask(Request.of(Verb.STATS), address));
            return stats.items().stream()
                    .filter(item -> HELD.contains(item.word(0)))
                    .mapToLong(OrphanedCopies::number)
                    .sum();
        } catch (KvException e) {
            // The scrub has already reported this node as unreachable.
            return 0;
        }
    }

    private static long number(Item item) {
        return Long.parseLong(item.word(1));
    }
}
