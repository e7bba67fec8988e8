package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;

import org.jspecify.annotations.Nullable;

/** A request that reads or writes keys. It is parsed once, on its client's node, and reaches its primary in this form. */
public record DataRequest(Action action, Route route, Origin origin) {
    public DataRequest with(Action other) {
        return new DataRequest(other, route, origin);
    }

    public DataRequest with(Route.Scope scope) {
        return new DataRequest(action, route.with(scope), origin);
    }

    public DataRequest with(Origin other) {
        return new DataRequest(action, route, other);
    }

    public DataRequest with(Deduplication deduplication) {
        return with(origin.with(deduplication));
    }

    public DataRequest withOrder(boolean isOrdered) {
        return new DataRequest(action, route.withOrder(isOrdered), origin);
    }

    /** See {@link Route#isOrdered}. */
    public boolean isOrdered() {
        return route.isOrdered();
    }

    public int database() {
        return route.database();
    }

    public int slot() {
        return Slots.of(route.database(), action.key());
    }

    public boolean isCrossSlot() {
        return route.scope() == Route.Scope.CROSS_SLOT
                || route.scope() == Route.Scope.CROSS_SLOT_BACKGROUND;
    }

    public boolean isPerPrimary() {
        return route.scope() == Route.Scope.PER_PRIMARY;
    }

    public boolean isSplit() {
        return route.scope() == Route.Scope.SPLIT;
    }

    public boolean isRun() {
        return action instanceof RunAction;
    }

    public boolean isFlush() {
        return action instanceof BatchAction batch && batch.isFlush();
    }

    /** Whether the request asks for the next chunk of a long reply. */
    public boolean readsChunk() {
        return action instanceof CommandAction command && command.cursor() != null;
    }

    public boolean isOfWaiter() {
        return origin.waiter() != null;
    }

    public @Nullable RequestId id() {
        Deduplication deduplication = origin.deduplication();
        return deduplication == null ? null : deduplication.id();
    }

    /** See {@link Deduplication#settled}. */
    public long settled() {
        Deduplication deduplication = origin.deduplication();
        return deduplication == null ? -1 : deduplication.settled();
    }

    /** See {@link Deduplication#isOfNode}. */
    public boolean hasIdOfNode() {
        Deduplication deduplication = origin.deduplication();
        return deduplication != null && deduplication.isOfNode();
    }

    /** Whether this is a single command, {@code GET} or {@code PUT}, as a Redis client with default settings sends it. */
    public boolean isPlain() {
        if (route.level() != Level.QUORUM || isCrossSlot() || !origin.isDefault()) {
            return false;
        }
        return action instanceof VerbAction verb
                ? (verb.verb() == Verb.GET || verb.verb() == Verb.PUT)
                        && verb.options().isEmpty()
                : action instanceof CommandAction command && command.cursor() == null;
    }
}
