package io.ringkv.node.core.service.transaction.participant;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.append.SlotChanges;
import io.ringkv.node.core.execution.buffer.PageWrite;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.node.core.service.transaction.wire.Intent;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The locks and intents of this node's slots. A locked slot serves no other request (rule X3). */
public final class SlotLocks {
    /** A manager that has been silent for this long loses the locks that have no intent. */
    private static final long SILENCE_NANOS_MAX = 1_000_000_000L;

    /** The manager renews a reservation with each attempt of its transaction. */
    private static final long RESERVATION_NANOS = 500_000_000L;

    private static final int BYTES_PER_ROW = 2 << 10;

    /** A slot's log entry costs as much as this many rows. */
    private static final int ROWS_PER_SLOT = 8;

    private final RoleTable roles;
    private final Rows rows;
    private final RequestPath requests;
    private final Map<Integer, SlotLock> locks = new LinkedHashMap<>();
    private final Set<PrimaryRole> reserved = new LinkedHashSet<>();
    private final Deque<SlotLock> decided = new ArrayDeque<>();
    private final int rowsPerTurn;
    private long reservedAt;

    /** Whether so many slots have an outcome that their records would queue up in front of other requests to the replicas. */
    private boolean isPaced;

    /** Whether the replicas have the records of the previous turn. */
    private BooleanSupplier mayContinue = () -> true;

    public SlotLocks(RoleTable roles, Rows rows, RequestPath requests, NodeBounds bounds) {
        // Ordinary batches take one turn, even with the tiny pages of tests.
        this.rowsPerTurn = 2 * bounds.pageBytes();
        this.roles = roles;
        this.rows = rows;
        this.requests = requests;
    }

    /** Replaces the reservations. A reserved slot finishes its long operation, and starts no other request (rule X8). */
    void reserve(long now, Collection<Integer> slots) {
        reserved.forEach(role -> role.inTransaction(locks.containsKey(role.slotNumber())));
        reserved.clear();
        slots.forEach(slot -> addReservation(now, slot));
    }

    public void addReservation(long now, int slot) {
        PrimaryRole role = roles.of(slot);
        if (role != null) {
            role.inTransaction(true);
            reserved.add(role);
            reservedAt = now;
        }
    }

    public Collection<SlotLock> all() {
        return locks.values();
    }

    /** Returns null if the slot has an intent, or is locked for a later batch. */
    @Nullable
    SlotLock tryLock(long now, PrimaryRole role, Version batch) {
        SlotLock old = locks.get(role.slotNumber());
        if (old != null && !old.admits(batch)) {
            return null;
        }
        SlotLock lock =
                old != null && old.batch.equals(batch) ? old : new SlotLock(role, batch, now);
        lock.confirmedAt = now;
        locks.put(role.slotNumber(), lock);
        role.inTransaction(role.rules().isEnabled(Rule.X3));
        return lock;
    }

    void writeIntent(SlotLock lock, byte[] intent) {
        int slot = lock.role.slotNumber();
        SlotChanges changes = new SlotChanges();
        PageWrite.of(lock.intentKey(lock.intents), null, intent).addTo(slot, changes.rows());
        requests.writes.internal.write(lock.role, changes);
        countIntent(lock);
    }

    private void countIntent(SlotLock lock) {
        requests.intents.add(lock.intents++ == 0 ? 1 : 0);
    }

    /** Returns the number of the last batch of this group that has an intent in the slot, or 0. */
    int lastNumber(int slot, Version group) {
        SlotLock lock = locks.get(slot);
        return lock != null && lock.batch.equals(group) ? lock.lastNumber : 0;
    }

    /** Locks the slots whose term starts with an intent, before they serve anything. */
    public void recover(long now, List<PrimaryRole> starting) {
        for (PrimaryRole role : starting) {
            int slot = role.slotNumber();
            Intent intent = role.slot().counts().pages() == 0 ? null : firstIntent(slot);
            SlotLock lock = intent == null ? null : tryLock(now, role, intent.batch());
            while (lock != null && intent != null) {
                countIntent(lock);
                lock.lastNumber = intent.number();
                intent = read(slot, PageKeys.groupIntent(slot, lock.intents));
            }
        }
    }

    private @Nullable Intent read(int slot, byte[] key) {
        Row row = rows.peek(new Key(slot, key));
        return row == null || !row.isPage() ? null : Intent.decode(slot, row.value());
    }

    private @Nullable Intent firstIntent(int slot) {
        Intent single = read(slot, PageKeys.intent(slot));
        return single != null ? single : read(slot, PageKeys.groupIntent(slot, 0));
    }

    /** Ends the matching locks, and lets the requests that wait for them run before the next batch (rule X8). */
    void resolve(long now, Predicate<SlotLock> matches, BatchOutcome outcome) {
        for (SlotLock lock : locks.values()) {
            if (lock.outcome == null && matches.test(lock)) {
                lock.outcome = outcome;
                if (lock.hasIntent()) {
                    decided.addLast(lock);
                } else {
                    decided.addFirst(lock);
                }
            }
        }
        isPaced |= areMany(decided.size());
        continueResolving(now);
        requests.intents.retry(now);
    }

    /** Whether these are more slots than an ordinary batch has. */
    boolean areMany(int slots) {
        return slots > rowsPerTurn / 2;
    }

    /** A lock without an intent must end at once, because a later batch could otherwise take its place. */
    public boolean hasPendingWork() {
        return !decided.isEmpty()
                && (!isPaced || !decided.element().hasIntent() || mayContinue.getAsBoolean());
    }

    boolean isResolving(int slot) {
        SlotLock lock = locks.get(slot);
        return lock != null && lock.outcome != null;
    }

    /** Ends as many of the locks that have an outcome as fit into one turn. */
    public void continueResolving(long now) {
        if (!hasPendingWork()) {
            return;
        }
        for (long work = 0; work < rowsPerTurn && !decided.isEmpty(); ) {
            SlotLock lock = decided.remove();
            work += lock.hasIntent()
                    ? replaceIntents(lock, Objects.requireNonNull(lock.outcome))
                    : 0;
            release(lock);
            if (isPaced && lock.hasIntent()) {
                work += ROWS_PER_SLOT;
                mayContinue = LogEnd.of(lock.role)::isCommitted;
            }
        }
        isPaced &= !decided.isEmpty();
        requests.writes.internal.reportFlushes();
        requests.slots.retryWaiting(now);
        requests.intents.retry(now);
    }

    /** Returns the work done, in small rows. */
    private long replaceIntents(SlotLock lock, BatchOutcome outcome) {
        int slot = lock.role.slotNumber();
        SlotChanges changes = committedChanges(lock, outcome);
        for (int i = 0; i < lock.intents; i++) {
            new PageWrite(lock.intentKey(i), null, null).addTo(slot, changes.rows());
        }
        if (outcome.commits()) {
            requests.writes.internal.commit(lock.role, changes);
        } else {
            requests.writes.internal.write(lock.role, changes);
        }
        return workFor(changes);
    }

    private static long workFor(SlotChanges changes) {
        long work = 0;
        for (Row row : changes.rows().values()) {
            work += 1 + row.length() / BYTES_PER_ROW;
        }
        return work;
    }

    private SlotChanges committedChanges(SlotLock lock, BatchOutcome outcome) {

        SlotChanges changes = new SlotChanges();
        for (int i = 0; outcome.commits() && i < lock.intents; i++) {
            Intent intent = read(lock.role.slotNumber(), lock.intentKey(i).bytes());
            if (intent == null || intent.number() > outcome.lastCommitted()) {
                break;
            }
            if (intent.isPublishedByManager()) {
                if (outcome.isFromEarlierTerm()) {
                    // A manager that lives reports its notifications itself. Those of a dead one
                    // are lost like those of any primary.
                    intent.changes().messages().removeIf(Message::isNotification);
                    requests.writes.messages.reportGap(intent.changes().messages());
                }
                intent.changes().messages().clear();
            }
            changes.addAll(intent.changes());
        }
        return changes;
    }

    private void release(SlotLock lock) {
        locks.remove(lock.role.slotNumber());
        lock.role.inTransaction(!reserved.isEmpty() && reserved.contains(lock.role));
        requests.intents.add(lock.hasIntent() ? -1 : 0);
    }

    /** The next primary of a slot finds its intent in the rows. */
    public void viewAdopted() {
        decided.removeIf(lock -> lock.role.hasEnded());
        locks.values().stream()
                .filter(lock -> lock.role.hasEnded())
                .toList()
                .forEach(this::release);
    }

    public void tick(long now) {
        // A slot without a majority must not keep the others locked.
        mayContinue = () -> true;
        if (now - reservedAt > RESERVATION_NANOS) {
            reserve(now, List.of());
        }
        resolve(
                now,
                lock -> (!lock.hasIntent() || !lock.role.rules().isEnabled(Rule.X5))
                        && now - lock.confirmedAt > SILENCE_NANOS_MAX,
                BatchOutcome.ABORTED);
    }
}
