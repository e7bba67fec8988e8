package io.ringkv.coordinator.core.users;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Delays the reply to a change of the users until every node enforces it. Nodes fetch the users when a push or a
 * heartbeat reply has a new version, and their next heartbeat confirms it. After a timeout, the reply names the nodes that have not
 * confirmed.
 */
public final class UserPropagation {
    private static final long TIMEOUT_NANOS = 1_500_000_000L;

    /** Shorter than the timeouts of the servers that forward the change. */
    private static final long ALL_UP_TIMEOUT_NANOS = 2_700_000_000L;

    private record Waiting(
            long version,
            Reply reply,
            Consumer<Reply> onReply,
            long deadline,
            boolean needsAllUp) {}

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private List<Waiting> pending = new ArrayList<>();

    public UserPropagation(Metadata metadata, NodeStates nodeStates) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
    }

    void await(long now, long version, Reply reply, Consumer<Reply> onReply) {
        pending.add(new Waiting(version, reply, onReply, now + TIMEOUT_NANOS, false));
    }

    /** Succeeds only once every node that is up has the change, because clients then rely on it through any node. */
    void awaitAllUp(long now, long version, Reply reply, Consumer<Reply> onReply) {
        pending.add(new Waiting(version, reply, onReply, now + ALL_UP_TIMEOUT_NANOS, true));
    }

    public void endTurn(long now) {
        if (pending.isEmpty()) {
            return;
        }
        List<Waiting> stillPending = new ArrayList<>();
        for (Waiting change : pending) {
            List<String> missing = missing(change);
            if (missing.isEmpty()) {
                change.onReply.accept(change.reply);
            } else if (change.deadline <= now) {
                String names = String.join(",", missing);
                change.onReply.accept(
                        change.needsAllUp
                                ? Reply.error(
                                        ErrorCode.TIMEOUT,
                                        "the change was made, but these nodes have not confirmed it yet: "
                                                + names)
                                : change.reply.with("missing", names));
            } else {
                stillPending.add(change);
            }
        }
        pending = stillPending;
    }

    /** Returns the nodes that may still enforce an older version of the users. */
    private List<String> missing(Waiting change) {
        return metadata.view().members().stream()
                .filter(member -> member.state() != MemberState.REMOVED)
                .filter(member -> nodeStates.of(member.id()).usersVersion < change.version)
                .filter(member -> !change.needsAllUp || member.state().isUp())
                .map(Member::node)
                .distinct()
                .toList();
    }
}
