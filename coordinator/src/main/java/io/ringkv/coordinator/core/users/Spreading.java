package io.ringkv.coordinator.core.users;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Delays the reply to a change of the users until every node enforces it. Nodes fetch the users when a heartbeat reply
 * has a new version, and their next heartbeat confirms it. After a timeout, the reply names the nodes that have not
 * confirmed.
 */
public final class Spreading {
    private static final long PATIENCE_NANOS = 1_500_000_000L;

    private record Waiting(long version, Reply reply, Consumer<Reply> answer, long deadline) {}

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private List<Waiting> all = new ArrayList<>();

    public Spreading(Metadata metadata, NodeStates nodeStates) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
    }

    void await(long now, long version, Reply reply, Consumer<Reply> answer) {
        all.add(new Waiting(version, reply, answer, now + PATIENCE_NANOS));
    }

    public void tick(long now) {
        if (all.isEmpty()) {
            return;
        }
        List<Waiting> left = new ArrayList<>();
        for (Waiting one : all) {
            List<String> missing = missing(one.version);
            if (missing.isEmpty()) {
                one.answer.accept(one.reply);
            } else if (one.deadline <= now) {
                one.answer.accept(one.reply.with("missing", String.join(",", missing)));
            } else {
                left.add(one);
            }
        }
        all = left;
    }

    /** Returns the nodes that may still enforce earlier users. */
    private List<String> missing(long version) {
        return metadata.view().members().stream()
                .filter(member -> member.state() != MemberState.REMOVED)
                .filter(member -> nodeStates.of(member.id()).users < version)
                .map(Member::id)
                .toList();
    }
}
