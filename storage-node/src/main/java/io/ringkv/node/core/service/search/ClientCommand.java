package io.ringkv.node.core.service.search;

import io.ringkv.node.core.service.index.LocalIndex;
import io.ringkv.node.core.service.index.Outcome;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.document.Budget;
import io.ringkv.search.query.SearchException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** A client's command on one index, from its arrival to its reply. It consists of rounds among the primaries, and of work. */
final class ClientCommand {
    static final String TIMEOUT = "Timeout limit was reached";

    /** Long enough for building an index of a million small documents. */
    private static final long DEFAULT_TIMEOUT_NANOS = 30_000_000_000L;

    /** That of all requests. */
    private static final long TIMEOUT_NANOS_MAX = 60_000_000_000L;

    private final SearchContext context;
    private final long connection;
    private final Primaries primaries;
    private final Request call;
    private final LocalIndex index;
    private final Consumer<Reply> respond;
    private final LongConsumer onIndexChanged;
    private final SearchWork work;
    private long deadline;
    private @Nullable Gather gather;
    private ObjLongConsumer<List<byte[]>> onParts = (parts, now) -> {};
    private long partBytes;

    /** @param onIndexChanged takes over if the index is altered or dropped while the primaries are asked */
    ClientCommand(
            SearchContext context,
            Primaries primaries,
            long connection,
            Request call,
            LocalIndex index,
            Consumer<Reply> respond,
            LongConsumer onIndexChanged) {
        this.context = context;
        this.primaries = primaries;
        this.connection = connection;
        this.call = call;
        this.index = index;
        this.respond = respond;
        this.onIndexChanged = onIndexChanged;
        this.work = context.newWork();
    }

    Request call() {
        return call;
    }

    /** Returns the arguments after the name of the index. */
    List<byte[]> arguments() {
        return Args.of(call).from(2);
    }

    LocalIndex index() {
        return index;
    }

    Budget budget() {
        return work;
    }

    int primaryCount() {
        return primaries.ofDatabase0().size();
    }

    /** @param timeoutNanos 0 for the default */
    void setTimeout(long now, long timeoutNanos) {
        deadline = now
                + (timeoutNanos > 0
                        ? Math.min(timeoutNanos, TIMEOUT_NANOS_MAX)
                        : call.nanosOption(Option.TIMEOUT, DEFAULT_TIMEOUT_NANOS));
    }

    boolean hasEnded() {
        return work.isClosed();
    }

    /** Asks all primaries, and releases the memory of the previous round. */
    void gather(long now, PartRequest request, ObjLongConsumer<List<byte[]>> action) {
        work.release();
        onParts = action;
        gather = new Gather(
                now, context, primaries, request, index.definition().revision(), deadline);
    }

    /** Runs work on the parts of the last round, outside the event loop if they are large. */
    <T> void compute(long now, Supplier<T> computation, ObjLongConsumer<T> onResult) {
        work.run(now, partBytes, computation, new Outcome<>(onResult, this::failed));
    }

    void releaseMemory() {
        work.release();
    }

    <T> void computeInBackground(Supplier<T> computation, ObjLongConsumer<T> onResult) {
        work.runInBackground(computation, new Outcome<>(onResult, this::failed));
    }

    private void failed(Throwable failure, long now) {
        end(context.errorFor(failure));
    }

    void reply(long now, Consumer<RespWriter> writer) {
        reply(now, partBytes, writer);
    }

    /** @param bytes about the size of the reply */
    void reply(long now, long bytes, Consumer<RespWriter> writer) {
        work.run(
                now,
                bytes,
                () -> ReplyHandlers.encode(call, writer),
                new Outcome<>((reply, at) -> end(reply), this::failed));
    }

    /** A command that deletes keys goes on. */
    void abandon(long closed) {
        if (closed == connection && !Args.of(call).writes()) {
            end(SearchContext.error("ERR the connection is closed"));
        }
    }

    /** Call this once it has ended. */
    void cancelParts(long now) {
        if (gather != null) {
            gather.cancel(now);
        }
    }

    void tick(long now) {
        if (gather != null && !index.isDropped()) {
            gather.retryIfFailed(now);
        }
    }

    void advance(long now) {
        Gather current = gather;
        List<byte[]> parts = current == null ? null : current.parts();
        Reply failure = current == null ? null : current.failure(now);
        if (parts != null) {
            gather = null;
            take(now, parts);
        } else if (current != null && index.isDropped()) {
            work.close();
            onIndexChanged.accept(now);
        } else if (failure != null) {
            end(failure);
        } else if (now >= deadline) {
            end(SearchContext.error(TIMEOUT));
        }
    }

    /** The parts, their hits and the reply are in memory at once. */
    private void take(long now, List<byte[]> parts) {
        partBytes = parts.stream().mapToLong(part -> part.length).sum();
        try {
            work.reserve(3 * partBytes);
        } catch (SearchException e) {
            failed(e, now);
            return;
        }
        onParts.accept(parts, now);
    }

    void end(Reply reply) {
        if (!hasEnded()) {
            work.close();
            respond.accept(reply);
        }
    }
}
