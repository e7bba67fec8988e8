package io.ringkv.node.core.service.index;

import io.ringkv.hashing.Slots;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.port.SearchPort;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** One index on this shard, from its opening to its end. If its store fails, it is deleted and built again from the rows. */
public final class LocalIndex {
    /** Above this backlog, a primary delays the writes to the index's keys, so that searches need not wait long. */
    private static final int BACKLOG_MAX = 4_096;

    /** Writes never wait for a worker that has made no progress for this long. */
    private static final long STALL_NANOS = 1_000_000_000L;

    /** With a longer backlog, the next start reconciles instead of the shutdown waiting. */
    private static final int SHUTDOWN_KEYS_MAX = 4 * BACKLOG_MAX;

    /** After a crash, the documents of this time are indexed again. */
    private static final long COMMIT_INTERVAL_NANOS = 5_000_000_000L;

    /** Spreads the commits of consecutive revisions over the interval. */
    private static final long COMMIT_OFFSET_NANOS = 3_090_169_944L;

    private static final long RETRY_NANOS_MIN = 100_000_000L;
    private static final long RETRY_NANOS_MAX = 60_000_000_000L;

    private final IndexDefinition definition;
    private final Schema schema;
    private final IndexContext context;
    private final SearchPort.Lane lane;
    private final Consumer<LocalIndex> onWork;
    private IndexWorker worker;

    /** Null between a failure and the next attempt, and after the index was dropped. */
    private @Nullable IndexFeed feed;

    private boolean isOpen;
    private boolean isDropped;
    private boolean isCommitting;
    private long committedPeriod = Long.MIN_VALUE;
    private long retryAt;
    private long retryNanos = RETRY_NANOS_MIN;

    /**
     * @param checkpoint that of the rows now. Every later change must be passed to {@link #changed}.
     * @param onWork is told when {@link #step} may have work
     */
    LocalIndex(
            IndexDefinition definition,
            IndexContext context,
            long checkpoint,
            Consumer<LocalIndex> onWork) {
        this.definition = definition;
        this.schema = schemaOf(definition);
        this.context = context;
        this.lane = context.port.newLane();
        this.onWork = onWork;
        open(checkpoint);
    }

    private static Schema schemaOf(IndexDefinition definition) {
        try {
            return Schema.parse(definition.arguments());
        } catch (RespException e) {
            throw new IllegalStateException(
                    "a node has accepted the invalid schema of " + definition.name(), e);
        }
    }

    private void open(long checkpoint) {
        worker = new IndexWorker(
                context.port, lane, definition, schema, context.memory, this::failed);
        IndexFeed started = new IndexFeed(schema, worker, context, () -> onWork.accept(this));
        feed = started;
        worker.open((stored, now) -> {
            isOpen = true;
            if (stored == IndexStore.NO_CHECKPOINT || stored != checkpoint) {
                started.reconcile(0, Slots.COUNT);
            }
            onWork.accept(this);
        });
    }

    private void failed(Throwable failure, long now) {
        context.journal.event("the search index " + Words.quoted(definition.name())
                + " has failed, and is rebuilt: " + failure);
        context.rebuilds++;
        delete();
        retryNanos = now - retryAt > RETRY_NANOS_MAX
                ? RETRY_NANOS_MIN
                : Math.min(RETRY_NANOS_MAX, 2 * retryNanos);
        retryAt = now + retryNanos;
    }

    private void delete() {
        if (feed != null) {
            feed.close();
            worker.delete(problem -> context.journal.event("the files of the search index "
                    + Words.quoted(definition.name()) + " could not be deleted: " + problem));
        }
        feed = null;
        isOpen = false;
        isCommitting = false;
    }

    void drop() {
        isDropped = true;
        delete();
    }

    public IndexDefinition definition() {
        return definition;
    }

    public Schema schema() {
        return schema;
    }

    /** Whether the index has been dropped, or replaced by another revision. */
    public boolean isDropped() {
        return isDropped;
    }

    /** Only for work outside the event loop. */
    public Analysis newAnalysis() {
        return new Analysis(schema, context.port, context.memory.budget());
    }

    public boolean isOpen() {
        return isOpen;
    }

    private @Nullable IndexFeed openFeed() {
        return isOpen ? feed : null;
    }

    /** Has the key read again. */
    public void changed(Key key) {
        if (feed != null) {
            feed.changed(key);
        }
    }

    void flushed(int slot) {
        if (feed != null) {
            feed.reconcile(slot, slot + 1);
        }
    }

    void ownSlotsChanged() {
        if (feed != null) {
            feed.ownSlotsChanged();
        }
    }

    /** Returns a condition that holds once a {@link #read} sees all changes so far in this primary's slots. */
    public BooleanSupplier whenCurrent() {
        IndexFeed marked = feed;
        long mark = marked == null ? 0 : marked.mark();
        return () -> {
            IndexFeed current = openFeed();
            // A later feed finds the earlier changes by reconciling all slots.
            return current != null && current.hasSubmitted(current.equals(marked) ? mark : 0);
        };
    }

    /** Whether the index does not know all documents of this primary's slots yet. */
    public boolean isBuilding() {
        IndexFeed open = openFeed();
        return open == null || !open.isReconciled();
    }

    /** Returns a number from 0 to 1. */
    public double progress() {
        IndexFeed open = openFeed();
        return open == null ? 0 : open.progress();
    }

    public long diskBytes() {
        return worker.diskBytes();
    }

    /** Whether the backfill or a merge waits until the disk has room. */
    public boolean awaitsDiskSpace() {
        return feed != null && (feed.awaitsDiskSpace() || worker.awaitsDiskSpace());
    }

    int backlog() {
        return feed == null ? 0 : feed.backlog();
    }

    /** Runs the reader outside the event loop. */
    public <T> void read(Function<Snapshot, T> reader, Outcome<T> outcome) {
        worker.read(reader, outcome);
    }

    /** Has the files checked, after a read has failed in an unexpected way. */
    public void verify() {
        worker.verify();
    }

    /** @param wasLagging the last result, so that writes resume in batches */
    boolean isLagging(long now, boolean wasLagging) {
        IndexFeed open = openFeed();
        return open != null
                && open.ownBacklog() > (wasLagging ? BACKLOG_MAX / 2 : BACKLOG_MAX)
                && now - open.appliedAt() < STALL_NANOS;
    }

    /** Returns whether there is more work. */
    boolean step(long now) {
        IndexFeed open = openFeed();
        if (open != null && open.hasWork()) {
            open.step(now);
        }
        return open != null && open.hasWork();
    }

    void tick(long now) {
        if (feed != null) {
            feed.tick();
        } else if (now >= retryAt) {
            open(IndexStore.NO_CHECKPOINT);
        }
    }

    private long periodOf(long now) {
        return Math.floorDiv(
                now + definition.revision() * COMMIT_OFFSET_NANOS % COMMIT_INTERVAL_NANOS,
                COMMIT_INTERVAL_NANOS);
    }

    boolean isCommitDue(long now) {
        return periodOf(now) != committedPeriod;
    }

    /** @param checkpoint that of the rows now */
    void commit(long now, long checkpoint) {
        committedPeriod = periodOf(now);
        IndexFeed open = openFeed();
        if (open != null && !isCommitting) {
            isCommitting = true;
            worker.commit(
                    open.isDrained() ? checkpoint : IndexStore.NO_CHECKPOINT,
                    at -> isCommitting = false);
        }
    }

    void shutDown(long now, long checkpoint) {
        IndexFeed open = openFeed();
        if (open != null && open.backlog() <= SHUTDOWN_KEYS_MAX) {
            open.drain(now);
        }
        if (feed != null) {
            worker.shutDown(
                    open != null && open.isDrained() ? checkpoint : IndexStore.NO_CHECKPOINT);
        }
    }
}
