package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.execution.append.DeferredWrites;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Counts this node's intents, and delays the readers of many slots until there are none, and no deferred rows (rules X3, X11 and C3). */
public final class PendingIntents {
    private static final int WAITING_MAX = 1_024;

    private static final Reply UNRESOLVED = Reply.error(
            ErrorCode.UNAVAILABLE,
            "some slots wait for the outcome of a cross-slot transaction; see the nodes with: kv status");

    private record Waiting(long deadline, LongConsumer action, Consumer<Reply> onFailure) {}

    private final DeferredWrites deferred;
    private List<Waiting> waiting = new ArrayList<>();
    private int count;

    PendingIntents(DeferredWrites deferred) {
        this.deferred = deferred;
    }

    private boolean isEmpty() {
        return count == 0 && deferred.slotCount() == 0;
    }

    public int count() {
        return count;
    }

    public void add(int change) {
        count += change;
    }

    /**
     * Runs the action, with the current time, as soon as no slot has an intent. Only one batch is open at a time, so
     * there is such a moment after each.
     */
    public void whenNone(long now, long deadline, LongConsumer action, Consumer<Reply> onFailure) {
        if (isEmpty()) {
            action.accept(now);
        } else if (waiting.size() < WAITING_MAX) {
            waiting.add(new Waiting(deadline, action, onFailure));
        } else {
            onFailure.accept(UNRESOLVED);
        }
    }

    /** Runs the actions if they can run now, and fails those that have timed out. */
    public void retry(long now) {
        if (waiting.isEmpty()) {
            return;
        }
        List<Waiting> all = waiting;
        waiting = new ArrayList<>();
        for (Waiting each : all) {
            if (!isEmpty() && each.deadline <= now) {
                each.onFailure.accept(UNRESOLVED);
            } else {
                whenNone(now, each.deadline, each.action, each.onFailure);
            }
        }
    }
}
