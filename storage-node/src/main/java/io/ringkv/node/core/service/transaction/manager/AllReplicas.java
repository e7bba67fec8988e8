package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

/** Decides whether a cross-slot transaction at level {@code all} may start. */
public final class AllReplicas {
    private static final Reply REPLICA_DOWN = Reply.error(
            ErrorCode.UNAVAILABLE,
            "a cross-slot transaction at level all needs every node; nothing was applied. See the nodes with: kv status");

    private AllReplicas() {}

    public static boolean areNeededFor(DataRequest request, View view) {
        return request.action().writes()
                && request.route().level() == Level.ALL
                && view.replicas() != 1;
    }

    /** Returns null if every replica is up. */
    public static @Nullable Reply refusal(View view) {
        boolean areUp = view.assignedSlots().stream()
                .flatMap(assigned -> assigned.assignment().voters().stream())
                .allMatch(view::isUp);
        return areUp ? null : REPLICA_DOWN;
    }
}
