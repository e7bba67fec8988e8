package io.ringkv.node.core.service.transaction;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.service.scan.Scans;
import io.ringkv.node.core.service.transaction.manager.AllReplicas;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.request.DataRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Level {@code all} for cross-slot transactions. They commit with a majority like any other, so that a slow replica keeps no
 * slot locked. Their replies then wait for the replicas of all slots, because a script's keys are not known here.
 */
final class FullReplication {
    private enum State {
        IDLE,
        IN_FLIGHT,
        /** The next wait starts with the next tick. */
        FAILED
    }

    private record Waiting(Reply committed, long deadline, Consumer<Reply> respond) {}

    private static final Reply TIMED_OUT = Reply.error(
            ErrorCode.TIMEOUT,
            "the transaction has committed, but not all replicas have confirmed it. See the nodes with: kv status");

    private final DurableView views;
    private final Scans scans;

    // Each wait visits all slots, so the replies that arrive during one share the next.
    private final List<Waiting> covered = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private State state = State.IDLE;

    FullReplication(DurableView views, Scans scans) {
        this.views = views;
        this.scans = scans;
    }

    boolean isNeededFor(Operation operation) {
        return AllReplicas.areNeededFor(operation.request(), views.view());
    }

    /** Returns null if such a transaction may start. Only the manager can tell whether one with a request id is a retry. */
    @Nullable
    Reply refusal(DataRequest request) {
        View view = views.view();
        return request.id() != null && view.format() >= Formats.SAFE_DEFAULTS
                ? null
                : AllReplicas.refusal(view);
    }

    void add(Reply committed, long deadline, Consumer<Reply> respond) {
        waiting.add(new Waiting(committed, deadline, respond));
    }

    boolean hasPendingWork() {
        return state == State.IDLE && !waiting.isEmpty();
    }

    void startWait() {
        if (!hasPendingWork()) {
            return;
        }
        covered.addAll(waiting);
        waiting.clear();
        state = State.IN_FLIGHT;
        int replicas = views.view().assignedSlots().stream()
                .mapToInt(assigned -> assigned.assignment().voters().size())
                .min()
                .orElse(1);
        scans.awaitFollowers(
                covered.stream().mapToLong(Waiting::deadline).max().orElseThrow(),
                isStored -> endWait(isStored, replicas));
    }

    /** A wait fails early while a replica is catching up, so it is repeated. */
    private void endWait(boolean isStored, int replicas) {
        state = isStored ? State.IDLE : State.FAILED;
        if (isStored) {
            covered.forEach(each ->
                    each.respond.accept(each.committed.with("acks", replicas + "/" + replicas)));
        } else {
            waiting.addAll(0, covered);
        }
        covered.clear();
    }

    void tick(long now) {
        state = state == State.FAILED ? State.IDLE : state;
        for (List<Waiting> list : List.of(covered, waiting)) {
            List<Waiting> late =
                    list.stream().filter(each -> each.deadline <= now).toList();
            list.removeIf(each -> each.deadline <= now);
            late.forEach(each -> each.respond.accept(TIMED_OUT));
        }
    }
}
