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
public final class UserPropagation {
    private static final long TIMEOUT_NANOS = 1_500_000_000L;

    private record Waiting(long version, Reply reply, Consumer<Reply> onReply, long deadline) {}

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private List<Waiting> pending = new ArrayList<>();

    public UserPropagation(Metadata metadata, NodeStates nodeStates) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
    }

    void await(long now, long version, Reply reply, Consumer<Reply> onReply) {
        pending.add(new Waiting(version, reply, onReply, now + TIMEOUT_NANOS));
    }

    public void tick(long now) {
        if (pending.isEmpty()) {
            return;
        }
        List<Waiting> stillPending = new ArrayList<>();
        for (Waiting change : pending) {
            List<String> missing = missing(change.version);
            if (missing.isEmpty()) {
                change.onReply.accept(change.reply);
            } else if (change.deadline <= now) {
                change.onReply.accept(change.reply.with("missing", String.join(",", missing)));
            } else {
                stillPending.add(change);
            }
        }
        pending = stillPending;
    }

    /** Returns the nodes that may still enforce an older version of the users. */
    private List<String> missing(long version) {
        return metadata.view().members().stream()
                .filter(member -> member.state() != MemberState.REMOVED)
                .filter(member -> nodeStates.of(member.id()).usersVersion < version)
                .map(Member::id)
                .toList();
    }
}
