package io.ringkv.node.core.transaction;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.serving.RequestPath;
import io.ringkv.node.core.write.SlotChanges;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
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
import java.util.function.Predicate;

/** The locks and intents of this node's slots. A locked slot serves no other request (rule X3). */
final class SlotLocks {
    enum Outcome {
        ABORTED,
        COMMITTED,
        /** The batch has committed, and its manager may have failed before it published the messages. */
        COMMITTED_IN_EARLIER_TERM
    }

    /** A manager that has been silent for this long loses the locks that have no intent. */
    private static final long SILENCE_NANOS_MAX = 1_000_000_000L;

    /** The manager renews a reservation with each attempt of its transaction. */
    private static final long RESERVATION_NANOS = 500_000_000L;

    private static final int BYTES_PER_ROW = 2 << 10;

    private final RoleTable roles;
    private final Rows rows;
    private final RequestPath requests;
    private final Map<Integer, SlotLock> locks = new LinkedHashMap<>();
    private final Set<PrimaryRole> reserved = new LinkedHashSet<>();
    private final Deque<SlotLock> decided = new ArrayDeque<>();
    private final int rowsPerTurn;
    private long reservedAt;

    SlotLocks(RoleTable roles, Rows rows, RequestPath requests, NodeBounds bounds) {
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

    void addReservation(long now, int slot) {
        PrimaryRole role = roles.of(slot);
        if (role != null) {
            role.inTransaction(true);
            reserved.add(role);
            reservedAt = now;
        }
    }

    Collection<SlotLock> all() {
        return locks.values();
    }

    /** Returns null if the slot has an intent, or is locked for a later batch. */
    @Nullable
    SlotLock tryLock(long now, PrimaryRole role, Version batch) {
        SlotLock old = locks.get(role.slotNumber());
        if (old != null && (old.hasIntent || old.batch.compareTo(batch) > 0)) {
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
        changes.rows()
                .put(intentKey(slot), Row.page(slot, PageKeys.intent(slot), Version.NONE, intent));
        requests.writes.internal.write(lock.role, changes);
        markIntent(lock);
    }

    private void markIntent(SlotLock lock) {
        lock.hasIntent = true;
        requests.intents.add(1);
    }

    /** Locks the slots whose term starts with an intent, before they serve anything. */
    void recover(long now, List<PrimaryRole> starting) {
        for (PrimaryRole role : starting) {
            Intent intent = role.slot().counts().pages() == 0 ? null : intentOf(role.slotNumber());
            SlotLock lock = intent == null ? null : tryLock(now, role, intent.batch());
            if (lock != null) {
                markIntent(lock);
            }
        }
    }

    private @Nullable Intent intentOf(int slot) {
        Row row = rows.peek(slot, intentKey(slot));
        return row == null || !row.isPage() ? null : Intent.decode(slot, row.value());
    }

    private static Key intentKey(int slot) {
        return new Key(slot, PageKeys.intent(slot));
    }

    /** Ends the matching locks, and lets the requests that wait for them run before the next batch (rule X8). */
    void resolve(long now, Predicate<SlotLock> matches, Outcome outcome) {
        for (SlotLock lock : locks.values()) {
            if (lock.outcome == null && matches.test(lock)) {
                lock.outcome = outcome;
                if (lock.hasIntent) {
                    decided.addLast(lock);
                } else {
                    decided.addFirst(lock);
                }
            }
        }
        continueResolving(now);
        requests.intents.retry(now);
    }

    boolean isResolving() {
        return !decided.isEmpty();
    }

    boolean isResolving(int slot) {
        SlotLock lock = locks.get(slot);
        return lock != null && lock.outcome != null;
    }

    /** Ends as many of the locks that have an outcome as fit into one turn. */
    void continueResolving(long now) {
        if (decided.isEmpty()) {
            return;
        }
        for (long work = 0; work < rowsPerTurn && !decided.isEmpty(); ) {
            SlotLock lock = decided.remove();
            work += lock.hasIntent
                    ? replaceIntent(lock.role, Objects.requireNonNull(lock.outcome))
                    : 0;
            release(lock);
        }
        requests.writes.internal.reportFlushes();
        requests.data.retryWaiting(now);
        requests.intents.retry(now);
    }

    /** Returns the work done, in small rows. */
    private long replaceIntent(PrimaryRole role, Outcome outcome) {
        boolean commits = outcome != Outcome.ABORTED;
        int slot = role.slotNumber();
        Intent intent = commits ? intentOf(slot) : null;
        SlotChanges changes = intent == null ? new SlotChanges() : intent.changes();
        if (intent != null && intent.isPublishedByManager()) {
            if (outcome == Outcome.COMMITTED_IN_EARLIER_TERM) {
                requests.writes.messages.reportGap(changes.messages());
            }
            changes.messages().clear();
        }
        changes.rows()
                .put(
                        intentKey(slot),
                        Row.tombstone(slot, PageKeys.intent(slot), Version.NONE, null));
        if (commits) {
            requests.writes.internal.commit(role, changes);
        } else {
            requests.writes.internal.write(role, changes);
        }
        long work = 0;
        for (Row row : changes.rows().values()) {
            work += 1 + row.length() / BYTES_PER_ROW;
        }
        return work;
    }

    private void release(SlotLock lock) {
        locks.remove(lock.role.slotNumber());
        lock.role.inTransaction(!reserved.isEmpty() && reserved.contains(lock.role));
        requests.intents.add(lock.hasIntent ? -1 : 0);
    }

    /** The next primary of a slot finds its intent in the rows. */
    void viewAdopted() {
        decided.removeIf(lock -> lock.role.hasEnded());
        locks.values().stream()
                .filter(lock -> lock.role.hasEnded())
                .toList()
                .forEach(this::release);
    }

    void tick(long now) {
        if (now - reservedAt > RESERVATION_NANOS) {
            reserve(now, List.of());
        }
        resolve(
                now,
                lock -> (!lock.hasIntent || !lock.role.rules().isEnabled(Rule.X5))
                        && now - lock.confirmedAt > SILENCE_NANOS_MAX,
                Outcome.ABORTED);
    }
}
