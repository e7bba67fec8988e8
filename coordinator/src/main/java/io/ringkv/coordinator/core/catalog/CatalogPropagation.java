package io.ringkv.coordinator.core.catalog;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Delays the reply to a change of the users until every node enforces it. Nodes fetch the users when a push or a
 * heartbeat reply has a new version, and their next heartbeat confirms it. After a timeout, the reply is an error that names the nodes that have not confirmed.
 */
public final class CatalogPropagation {

    /** Shorter than the timeouts of the servers that forward the change. */
    private static final long TIMEOUT_NANOS = 2_700_000_000L;

    /** @param needed which of the members must confirm */
    private record Waiting(
            long version,
            Reply reply,
            Consumer<Reply> onReply,
            long deadline,
            Predicate<Member> needed) {}

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private List<Waiting> pending = new ArrayList<>();

    public CatalogPropagation(Metadata metadata, NodeStates nodeStates) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
    }

    /**
     * A node that fails meanwhile may only be paused, and still admit a deleted user, so the change does not succeed without
     * it. The reply's field {@code missing} names the nodes that were down already.
     */
    void awaitUsers(long now, long version, Reply reply, Consumer<Reply> onReply) {
        List<String> up = metadata.view().members().stream()
                .filter(member -> member.state().isUp())
                .map(Member::id)
                .toList();
        Consumer<Reply> withDown = result -> {
            String down = missing(version, member -> true);
            onReply.accept(
                    result.isOk() && !down.isEmpty() ? result.with("missing", down) : result);
        };
        pending.add(new Waiting(
                version,
                reply,
                withDown,
                now + TIMEOUT_NANOS,
                member -> member.state().isUp() || up.contains(member.id())));
    }

    /** Succeeds only once every node that is up has the change, because clients then rely on it through any node. */
    void awaitAllUp(long now, long version, Reply reply, Consumer<Reply> onReply) {
        pending.add(new Waiting(
                version,
                reply,
                onReply,
                now + TIMEOUT_NANOS,
                member -> member.state().isUp()));
    }

    public void endTurn(long now) {
        if (pending.isEmpty()) {
            return;
        }
        List<Waiting> stillPending = new ArrayList<>();
        for (Waiting change : pending) {
            String missing = missing(change.version, change.needed);
            if (missing.isEmpty()) {
                change.onReply.accept(change.reply);
            } else if (change.deadline <= now) {
                change.onReply.accept(Reply.error(
                                ErrorCode.TIMEOUT,
                                "the change was made, but these nodes have not confirmed it yet: "
                                        + missing)
                        .with("missing", missing));
            } else {
                stillPending.add(change);
            }
        }
        pending = stillPending;
    }

    /** Returns the nodes that may still enforce an older version of the users. */
    private String missing(long version, Predicate<Member> needed) {
        return metadata.view().members().stream()
                .filter(member -> member.state() != MemberState.REMOVED)
                .filter(member -> nodeStates.of(member.id()).catalogVersion < version)
                .filter(needed)
                .map(Member::node)
                .distinct()
                .collect(Collectors.joining(","));
    }
}
