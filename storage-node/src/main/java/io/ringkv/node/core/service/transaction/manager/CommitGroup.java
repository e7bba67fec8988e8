package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.execution.write.SlotChanges;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.transaction.participant.SlotLock;
import io.ringkv.node.core.service.transaction.participant.SlotLocks;
import io.ringkv.node.core.service.transaction.participant.TransactionLog;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.memory.Reservation;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Consecutive batches of a colocated database that share one id, their locks, and the two syncs of a {@link GroupDecision}.
 * Each batch only appends intents, and reads those of the batches before it.
 */
final class CommitGroup {
    /** A batch without replies. They are sent once a majority has all that it has appended, as durably as configured. */
    private record InFlight(int number, List<Transaction> transactions, List<LogEnd> uncommitted) {}

    /** With more batches in flight, concurrent clients would share fewer of them. */
    private static final int IN_FLIGHT_MAX = 3;

    private static final long BYTES_MAX = 2 << 20;
    private static final int ROW_OVERHEAD_BYTES = 200;

    private final ManagerServices services;
    private final PrimaryRole logRole;
    private final TransactionLog.Group logged;

    /** No batch joins in a later view. A slot's new term may lack an intent, and one behind that gap would hide it. */
    private final long epoch;

    private final Set<String> nodes = new LinkedHashSet<>(4);
    private final Deque<InFlight> inFlight = new ArrayDeque<>(IN_FLIGHT_MAX);
    private final Reservation memory;
    private @Nullable GroupDecision decision;
    private boolean isClosed;
    private long bytes;
    private long work;

    CommitGroup(ManagerServices services, PrimaryRole logRole, TransactionLog.Group logged) {
        this.services = services;
        this.logRole = logRole;
        this.logged = logged;
        this.epoch = services.views().epoch();
        this.memory = services.memory().reservation(Purpose.COMMANDS);
    }

    Version id() {
        return logged.id();
    }

    boolean isEmpty() {
        return logged.batches().isEmpty();
    }

    boolean acceptsBatch() {
        return !isClosed && inFlight.size() < IN_FLIGHT_MAX;
    }

    void close() {
        isClosed = true;
        if (decision != null) {
            decision.retry();
        }
    }

    /**
     * Takes an evaluated batch, or returns false if that must commit alone. It can do so only after the group, so unless that
     * is empty, its results are discarded instead.
     */
    boolean tryTake(long now, LockedSlots slots, List<Transaction> transactions) {
        Set<LockedSlot> used = new LinkedHashSet<>();
        transactions.forEach(each -> used.addAll(each.slots));
        List<SlotLock> locks = mayJoin(slots, transactions, used) ? lockAll(now, used) : List.of();
        if (!locks.isEmpty() && tryReserve(transactions, used)) {
            append(slots, locks, transactions);
        } else if (isEmpty()) {
            return false;
        } else {
            close();
            transactions.forEach(each -> each.reply = null);
        }
        nodes.addAll(slots.nodes());
        return true;
    }

    /** Messages must be delivered in commit order, and a group is applied slot by slot. */
    private boolean mayJoin(
            LockedSlots slots, List<Transaction> transactions, Set<LockedSlot> used) {
        return services.views().epoch() == epoch
                && !logRole.followers().isEmpty()
                && services.views().isColocated()
                && logRole.followers().stream()
                        .noneMatch(follower -> follower.peer().storeOverLimit().isExhausted())
                && slots.messages.isEmpty()
                && !transactions.isEmpty()
                && !transactions.get(0).isLong
                && (!isEmpty() || used.stream().anyMatch(slot -> !slot.changes.isEmpty()));
    }

    /** Returns none unless all are unchanged, and likely to commit. A timeout cannot abort a group as it does a single batch. */
    private List<SlotLock> lockAll(long now, Set<LockedSlot> used) {
        List<SlotLock> locks = new ArrayList<>(used.size());
        for (LockedSlot slot : used) {
            if (Slots.databaseOf(slot.number) != 0
                    || slot.staging != null
                    || slot.state == null
                    || !slot.state.hasSpace()) {
                return List.of();
            }
            SlotLock lock = services.local().lockIfUnchanged(now, slot.number, id(), slot.logEnd());
            if (lock == null || !lock.role.active() || !lock.role.majorityInSync()) {
                return List.of();
            }
            locks.add(lock);
        }
        return locks;
    }

    private boolean tryReserve(List<Transaction> transactions, Set<LockedSlot> used) {
        long added = 0;
        for (Transaction each : transactions) {
            added += Objects.requireNonNull(each.reply).blockBytes();
        }
        for (LockedSlot slot : used) {
            for (Row row : slot.changes.rows().values()) {
                added += ROW_OVERHEAD_BYTES + row.length();
            }
            for (SlotChanges.StoredResult result : slot.changes.results()) {
                added += ROW_OVERHEAD_BYTES + result.reply().length;
            }
        }
        bytes += added;
        return bytes <= BYTES_MAX && memory.tryAdd(added);
    }

    /** A slot that is only read needs one intent for the whole group (rule X2). */
    private void append(LockedSlots slots, List<SlotLock> locks, List<Transaction> transactions) {
        int number = logged.batches().size() + 1;
        List<LogEnd> appended = new ArrayList<>();
        List<Integer> withIntents = new ArrayList<>();
        for (SlotLock lock : locks) {
            SlotChanges changes = slots.get(lock.role.slotNumber()).changes;
            if (!changes.isEmpty() || !lock.hasIntent()) {
                services.locks().writeIntent(lock, number, changes);
                appended.add(LogEnd.of(lock.role));
                withIntents.add(lock.role.slotNumber());
                work += 1 + SlotLocks.workFor(changes) + changes.results().size();
                isClosed |= services.locks().notifiesClients(changes);
            }
        }
        services.log().addBatch(logRole, logged, withIntents);
        appended.add(LogEnd.of(logRole));
        inFlight.add(new InFlight(number, transactions, appended));
        transactions.forEach(each -> each.isInGroup = true);
        // The next batch may be as large as all before it, and one turn should apply the whole
        // group.
        isClosed |= 2 * bytes > BYTES_MAX || 2 * ++work > services.locks().workPerTurn();
    }

    /** Passes on the transactions whose replies are final, in order. Those without a reply must run again. */
    void takeFinished(Consumer<Transaction> action) {
        while (!inFlight.isEmpty()) {
            InFlight oldest = inFlight.element();
            oldest.uncommitted.removeIf(LogEnd::isCommitted);
            if (decision != null && decision.hasEnded()) {
                OptionalInt committed = decision.committed();
                if (committed.isEmpty()) {
                    oldest.transactions.forEach(each -> each.reply = TransactionManager.TERM_ENDED);
                } else if (committed.getAsInt() < oldest.number) {
                    oldest.transactions.forEach(each -> each.reply = null);
                }
            } else if (!oldest.uncommitted.isEmpty()) {
                return;
            }
            for (Transaction each : inFlight.remove().transactions) {
                each.isInGroup = false;
                each.isInBatch = false;
                action.accept(each);
            }
        }
    }

    /** Closes the group if its slots are needed, and then decides it. Returns whether it has ended. No batch may be open. */
    boolean advance(long now) {
        if (decision == null) {
            if (!mustEnd()) {
                return false;
            }
            isClosed = true;
            decision = new GroupDecision(services, logRole, logged, nodes);
        }
        decision.advance(now);
        if (decision.hasEnded()) {
            memory.releaseAll();
        }
        return decision.hasEnded();
    }

    private boolean mustEnd() {
        return isClosed || services.locks().areAwaited();
    }

    /** Whether the decision waits for an unavailable slot. */
    boolean isStalled() {
        return decision != null && decision.isStalled();
    }

    /** Whether {@link #advance} can go on at once. */
    boolean isReady() {
        return decision == null ? mustEnd() : decision.isReady();
    }
}
