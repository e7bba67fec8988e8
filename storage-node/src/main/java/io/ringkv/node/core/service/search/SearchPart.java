package io.ringkv.node.core.service.search;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.service.index.LocalIndex;
import io.ringkv.node.core.service.index.Outcome;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.ranking.Listings;
import io.ringkv.search.ranking.Scope;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/**
 * One primary's part of a command. It waits until the index has every earlier write (rule N1), and then reads a snapshot.
 * Meanwhile a majority confirms the terms, and commits the writes that the snapshot has (rule N2). The snapshot then stays
 * valid, so a long search survives later views.
 */
abstract class SearchPart {

    static final Reply CANCELLED = SearchContext.error("ERR the search was cancelled");

    private static final int OUTDATED_KEYS_MAX = 4_096;

    final SearchContext context;
    final LocalIndex index;
    final SearchWork work;
    final long id;
    final long epoch;
    private final long deadline;
    private final Consumer<Reply> respond;

    /** Null unless the part waits for the index. */
    private @Nullable BooleanSupplier isCurrent;

    private int unconfirmed;
    private List<LogEnd> writes = List.of();
    private byte @Nullable [] result;

    /** What every part has. */
    record Setup(
            SearchContext context,
            LocalIndex index,
            PartRequest.Header header,
            long deadline,
            Consumer<Reply> respond) {}

    SearchPart(Setup setup) {
        this.context = setup.context;
        this.index = setup.index;
        this.id = setup.header.id();
        this.epoch = setup.header.epoch();
        this.deadline = setup.deadline;
        this.respond = setup.respond;
        this.work = context.newWork();
    }

    /** Starts the work, by calling {@link #read}. */
    abstract void begin(long now, Scope scope);

    /** Whether the part begins although the index lacks documents. */
    boolean beginsEarly(long now) {
        return false;
    }

    /** Does some work on the event loop. Returns whether it has more. */
    boolean step(long now) {
        return false;
    }

    /** Starts the part, or starts it again. */
    final void awaitIndex() {
        work.release();
        isCurrent = index.whenCurrent();
    }

    final boolean waitsForIndex() {
        return isCurrent != null;
    }

    final boolean hasEnded() {
        return work.isClosed();
    }

    /** Returns whether it has more work for the next turn. */
    final boolean advance(long now) {
        BooleanSupplier condition = isCurrent;
        if (condition == null) {
            return step(now);
        }
        Reply refusal = epoch != context.views().epoch() || index.isDropped()
                ? Primaries.VIEW_CHANGED
                : context.barrier().refusal();
        if (refusal != null) {
            end(refusal);
        } else if (context.workers().hasCapacity() && (mayRead(condition) || beginsEarly(now))) {
            isCurrent = null;
            confirm(now);
            begin(now, new Scope(context.indexes().ownSlots(), context.clock().millis(now)));
        }
        return false;
    }

    private boolean mayRead(BooleanSupplier condition) {
        return context.config().rules().isEnabled(Rule.N1)
                ? condition.getAsBoolean()
                : index.isOpen();
    }

    private void confirm(long now) {
        if (!context.config().rules().isEnabled(Rule.N2)) {
            return;
        }
        unconfirmed++;
        long until = Math.min(deadline, now + context.config().timing().requestTimeoutNanos());
        context.barrier().add(now, until, Reply.ok(), reply -> {
            unconfirmed--;
            if (reply.isError()) {
                end(reply);
            }
        });
    }

    /** Reads the snapshot outside the event loop. If indexed values have expired, their keys are indexed again first. */
    final <T> void read(Scope scope, Function<Snapshot, T> reader, ObjLongConsumer<T> onResult) {
        work.read(
                index,
                snapshot -> {
                    List<KeyVersion> outdated =
                            Listings.outdated(snapshot, scope, OUTDATED_KEYS_MAX);
                    if (!outdated.isEmpty()) {
                        return (LongConsumer) now -> reindex(outdated);
                    }
                    T value = reader.apply(snapshot);
                    return (LongConsumer) now -> onResult.accept(value, now);
                },
                new Outcome<>(LongConsumer::accept, this::failed));
    }

    private void reindex(List<KeyVersion> keys) {
        keys.forEach(id -> index.changed(new Key(id.slot(), id.key())));
        awaitIndex();
    }

    final void failed(Throwable failure, long now) {
        if (!(failure instanceof SearchException)) {
            index.verify();
        }
        end(context.errorFor(failure));
    }

    /** @param laterWrites must be committed first */
    final void complete(byte[] encoded, List<LogEnd> laterWrites) {
        result = encoded;
        writes = laterWrites;
    }

    /** Replies if everything is confirmed, or the time is up. */
    final void endTurn(long now) {
        if (result != null && unconfirmed == 0 && writes.stream().allMatch(LogEnd::isCommitted)) {
            end(Reply.ok().withBlock(result));
        } else if (writes.stream().anyMatch(write -> write.role().hasEnded())) {
            end(Primaries.VIEW_CHANGED);
        } else if (now >= deadline) {
            end(SearchContext.error(ClientCommand.TIMEOUT
                    + (index.isBuilding()
                            ? ": " + context.config().node()
                                    + (index.awaitsDiskSpace()
                                            ? " needs more free disk space to build the index"
                                            : " is still building the index; FT.INFO shows the progress")
                            : "")));
        }
    }

    final void end(Reply reply) {
        if (!hasEnded()) {
            work.close();
            respond.accept(reply);
        }
    }
}
