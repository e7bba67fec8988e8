package io.ringkv.node.core.service.index;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.search.document.Source;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Brings one open index up to date. A write only records its key. Later, between operations, the feed reads the key's current
 * row, so deltas, transactions, transfers and rollbacks need no code of their own. What is not known key by key is
 * {@linkplain Reconciliation reconciled}.
 */
final class IndexFeed {
    /** Unless a search waits, fewer keys are left until the next tick, which saves waking the worker. */
    private static final int BATCH_KEYS_MIN = 128;

    /** A search waits for these documents too. */
    private static final int KEYS_IN_FLIGHT_MAX = 512;

    private static final int BYTES_IN_FLIGHT_MAX = 4 << 20;

    private final Schema schema;
    private final IndexWorker worker;
    private final IndexContext context;
    private final Runnable onWork;

    /** The keys of this primary's slots. Searches wait for no others. */
    private final PendingKeys own;

    private final PendingKeys replicated;

    /** The keys that are not {@linkplain StoredDocuments#isReadable readable} yet. */
    private final PendingKeys unreadable;

    private final BitSet unreconciled = new BitSet(Slots.COUNT);
    private final Reservation inFlight;
    private @Nullable Reconciliation reconciliation;
    private List<IndexWorker.Change> batch = new ArrayList<>();
    private long batchBytes;
    private int keysInFlight;
    private int unreadableToRetry;
    private boolean isUrgent;
    private boolean hasGrownWithoutRoom;
    private long appliedAt;

    /** @param onWork is told when {@link #hasWork} may have become true */
    IndexFeed(Schema schema, IndexWorker worker, IndexContext context, Runnable onWork) {
        this.schema = schema;
        this.worker = worker;
        this.context = context;
        this.onWork = onWork;
        this.own = new PendingKeys(context.memory);
        this.replicated = new PendingKeys(context.memory);
        this.unreadable = new PendingKeys(context.memory);
        this.inFlight = context.memory.reservation(Purpose.INDEXES);
    }

    void changed(Key key) {
        add(context.ownSlots.contains(key.slot()) ? own : replicated, key);
        if (backlog() >= BATCH_KEYS_MIN) {
            onWork.run();
        }
    }

    private void add(PendingKeys keys, Key key) {
        if (!keys.tryAdd(key)) {
            reconcile(key.slot(), key.slot() + 1);
        }
    }

    void reconcile(int fromSlot, int toSlot) {
        unreconciled.set(fromSlot, toSlot);
        onWork.run();
    }

    void ownSlotsChanged() {
        SlotSet slots = context.ownSlots;
        replicated.moveTo(own, slots);
        if (reconciliation != null
                && !reconciliation.slots().intersects(slots)
                && awaitsReconciliation(slots)) {
            reconciliation.slots().addTo(unreconciled);
            reconciliation = null;
            onWork.run();
        }
    }

    int backlog() {
        return own.size() + replicated.size();
    }

    int ownBacklog() {
        return own.size();
    }

    long appliedAt() {
        return appliedAt;
    }

    /** Returns a number for {@link #hasSubmitted}, and hurries. */
    long mark() {
        hurry();
        return own.mark();
    }

    /** Whether the worker has all changes of this primary's slots up to the mark. */
    boolean hasSubmitted(long mark) {
        return own.hasTaken(mark) && isReconciled() && !unreadable.hasKeyIn(context.ownSlots);
    }

    /** Whether that is true for the slots of this primary. */
    boolean isReconciled() {
        SlotSet slots = context.ownSlots;
        return !awaitsReconciliation(slots)
                && (reconciliation == null || !reconciliation.slots().intersects(slots));
    }

    private boolean awaitsReconciliation(SlotSet slots) {
        return !unreconciled.isEmpty() && slots.intersects(SlotSet.of(unreconciled));
    }

    double progress() {
        return isReconciled() ? 1 : reconciliation == null ? 0 : reconciliation.progress();
    }

    /** Whether the worker has all changes of all slots. */
    boolean isDrained() {
        return backlog() + unreadable.size() == 0
                && unreconciled.isEmpty()
                && reconciliation == null;
    }

    /** An index that needs no space goes on, even if others have used up what there was. */
    private boolean mayReconcile() {
        return !hasGrownWithoutRoom || context.mayBackfill();
    }

    boolean awaitsDiskSpace() {
        return !mayReconcile() && (reconciliation != null || !unreconciled.isEmpty());
    }

    void tick() {
        unreadableToRetry = unreadable.size();
        hurry();
    }

    private void hurry() {
        isUrgent = backlog() + unreadableToRetry > 0;
        if (isUrgent) {
            onWork.run();
        }
    }

    boolean hasWork() {
        boolean reconciles = mayReconcile()
                && (reconciliation == null
                        ? !unreconciled.isEmpty()
                        : !reconciliation.awaitsPage());
        return keysInFlight < KEYS_IN_FLIGHT_MAX
                && inFlight.bytes() < BYTES_IN_FLIGHT_MAX
                && (isUrgent || reconciles || backlog() >= BATCH_KEYS_MIN);
    }

    /** Each source of work has its own budget, so that none starves another. */
    void step(long now) {
        long nowMs = context.clock.millis(now);
        readKeys(own, own.size(), nowMs);
        readKeys(replicated, replicated.size(), nowMs);
        unreadableToRetry -= readKeys(unreadable, unreadableToRetry, nowMs);
        isUrgent &= backlog() + unreadableToRetry > 0;
        if (mayReconcile()) {
            continueReconciliation(nowMs);
        }
        submit(now);
        if (reconciliation != null) {
            reconciliation.requestPageIfNeeded(worker, onWork);
        }
    }

    /** Submits the recorded keys at once. */
    void drain(long now) {
        long nowMs = context.clock.millis(now);
        while (backlog() > 0) {
            readKeys(own, own.size(), nowMs);
            readKeys(replicated, replicated.size(), nowMs);
            submit(now);
        }
    }

    private int readKeys(PendingKeys keys, int countMax, long nowMs) {
        TurnBudget budget = new TurnBudget(bytes -> {});
        int count = 0;
        for (; count < countMax && !budget.isUsedUp(); count++) {
            read(keys.takeFirst(), nowMs, budget);
        }
        return count;
    }

    private void continueReconciliation(long nowMs) {
        if (reconciliation == null && !unreconciled.isEmpty()) {
            SlotSet all = SlotSet.of(unreconciled);
            SlotSet slots =
                    all.intersects(context.ownSlots) ? all.intersection(context.ownSlots) : all;
            slots.removeFrom(unreconciled);
            reconciliation = new Reconciliation(schema, slots, context.documents);
        }
        Reconciliation running = reconciliation;
        if (running != null) {
            TurnBudget budget = new TurnBudget(bytes -> {});
            long bytesBefore = batchBytes;
            running.step(budget, key -> read(key, nowMs, budget));
            context.countBackfilled(batchBytes - bytesBefore);
            hasGrownWithoutRoom = batchBytes > bytesBefore && !context.mayBackfill();
            reconciliation = running.isDone() ? null : running;
        }
    }

    private void read(Key key, long nowMs, TurnBudget budget) {
        StoredDocuments documents = context.documents;
        Row row = documents.find(schema, key, false);
        budget.countRow(row);
        if (row != null && !documents.isReadable(key.slot(), row)) {
            add(unreadable, key);
            return;
        }
        Source source = row == null
                ? null
                : documents
                        .open(schema, key.slot(), row, nowMs, budget)
                        .toSource(key.bytes(), key.slot());
        batch.add(new IndexWorker.Change(key.bytes(), source));
        batchBytes += source == null ? key.bytes().length : source.bytes();
    }

    private void submit(long now) {
        int keys = batch.size();
        long bytes = batchBytes;
        if (keys == 0) {
            return;
        }
        appliedAt = keysInFlight == 0 ? now : appliedAt;
        keysInFlight += keys;
        inFlight.add(bytes);
        context.addInFlight(bytes);
        worker.apply(batch, at -> {
            keysInFlight -= keys;
            inFlight.release(bytes);
            context.addInFlight(-bytes);
            appliedAt = at;
            context.indexed += keys;
            onWork.run();
        });
        batch = new ArrayList<>();
        batchBytes = 0;
    }

    void close() {
        List.of(own, replicated, unreadable).forEach(PendingKeys::clear);
        context.addInFlight(-inFlight.bytes());
        inFlight.releaseAll();
    }
}
