package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.command.Args;

import org.jspecify.annotations.Nullable;

/**
 * A request that reads or writes keys. Its client's connection builds it, and it reaches its primary in this form.
 *
 * @param line what a client of the text protocol has sent, for its tag and for an actor without data; otherwise null
 */
public record DataRequest(
        Action action, Route route, Origin origin, @Nullable Request line) implements KeyRequest {
    /** No other request of a session has a tag, so this one tells chunks from the replies to later commands. */
    public static final String CHUNK_TAG = "chunk";

    public DataRequest(Action action, Route route, Origin origin) {
        this(action, route, origin, null);
    }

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
        return isOrdered == isOrdered()
                ? this
                : new DataRequest(action, route.withOrder(isOrdered), origin, line);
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

    public boolean isRunOfVerbs() {
        return action instanceof RunAction run && run.hasVerbs();
    }

    public boolean isFlush() {
        return action instanceof BatchAction batch && batch.isFlush();
    }

    /** Whether the request asks for the next chunk of a long reply. */
    public boolean readsChunk() {
        return action instanceof CommandAction command && command.cursor() != null;
    }

    /** Whether this is a command that waits for data. */
    public boolean blocks() {
        return action instanceof CommandAction command && command.args().blocks();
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

    /** Whether this is a single command, {@code GET} or {@code PUT}, with default settings. */
    public boolean isPlain() {
        if (route.level() != Level.QUORUM || isCrossSlot() || !origin.isDefault()) {
            return false;
        }
        return action instanceof VerbAction verb
                ? (verb.verb() == Verb.GET || verb.verb() == Verb.PUT)
                        && verb.options().isEmpty()
                : action instanceof CommandAction command && command.cursor() == null;
    }

    @Override
    public @Nullable String tag() {
        return line != null ? line.tag() : readsChunk() ? CHUNK_TAG : null;
    }

    @Override
    public Verb verb() {
        return action.verb();
    }

    @Override
    public @Nullable Args invocation() {
        return action instanceof CommandAction command ? command.args() : null;
    }

    @Override
    public boolean writes() {
        return action.writes();
    }

    @Override
    public boolean changes() {
        return action.changes();
    }

    @Override
    public int commandCount() {
        return action instanceof RunAction run ? run.parts().size() : 1;
    }

    @Override
    public long valueBytes() {
        return action.bytes();
    }

    @Override
    public Request toText() {
        return line == null ? TextRequests.of(this) : line;
    }
}
