package io.ringkv.node.core.transaction;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.write.SlotChanges;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.memory.Reservation;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Consecutive batches of a colocated database that share one id, their locks, and the two syncs of a {@link GroupDecision}.
 * Each batch only appends intents, and reads those of the batches before it.
 */
final class CommitGroup {
    private static final long BYTES_MAX = 2 << 20;
    private static final int ROW_OVERHEAD_BYTES = 200;

    private final ManagerServices services;
    private final PrimaryRole logRole;
    private final TransactionLog.Group logged;
    private final Set<String> nodes = new LinkedHashSet<>(4);
    private final Reservation memory;
    private @Nullable GroupDecision decision;
    private boolean isClosed;
    private long bytes;
    private long work;

    CommitGroup(ManagerServices services, PrimaryRole logRole, TransactionLog.Group logged) {
        this.services = services;
        this.logRole = logRole;
        this.logged = logged;
        this.memory = services.memory().reservation(Purpose.COMMANDS);
    }

    Version id() {
        return logged.id();
    }

    boolean isEmpty() {
        return logged.batches().isEmpty();
    }

    /** Whether no further batch may start. */
    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        if (decision != null) {
            decision.retry();
        }
    }

    /** Starts the commit of an evaluated batch. One that cannot join commits alone, which it can only after the group. */
    Commit commit(long now, LockedSlots slots, List<Transaction> transactions) {
        Set<LockedSlot> used = new LinkedHashSet<>();
        transactions.forEach(each -> used.addAll(each.slots));
        List<SlotLock> locks = mayJoin(slots, transactions, used) ? lockAll(now, used) : List.of();
        boolean joins = !locks.isEmpty() && tryReserve(used);
        if (!joins && isEmpty()) {
            return new BatchCommit(services, logRole, slots, transactions);
        }
        nodes.addAll(slots.nodes());
        if (joins) {
            return append(slots, locks, transactions);
        }
        close();
        transactions.forEach(each -> each.reply = null);
        return new GroupedCommit(this, 0, List.of(), List.of());
    }

    /** Messages must be delivered in commit order, and a group is applied slot by slot. */
    private boolean mayJoin(
            LockedSlots slots, List<Transaction> transactions, Set<LockedSlot> used) {
        return !logRole.hasEnded()
                && !logRole.followers().isEmpty()
                && services.views().isColocated()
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

    private boolean tryReserve(Set<LockedSlot> used) {
        long added = 0;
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
    private Commit append(LockedSlots slots, List<SlotLock> locks, List<Transaction> transactions) {
        int number = logged.batches().size() + 1;
        List<PrimaryRole> roles = new ArrayList<>();
        List<Integer> withIntents = new ArrayList<>();
        for (SlotLock lock : locks) {
            SlotChanges changes = slots.get(lock.role.slotNumber()).changes;
            if (!changes.isEmpty() || !lock.hasIntent()) {
                services.locks().writeIntent(lock, number, changes);
                roles.add(lock.role);
                withIntents.add(lock.role.slotNumber());
                work += 1 + SlotLocks.workFor(changes) + changes.results().size();
                isClosed |= services.locks().notifiesClients(changes);
            }
        }
        services.log().addBatch(logRole, logged, withIntents);
        roles.add(logRole);
        // The next batch may be as large as all before it, and one turn should apply the whole
        // group.
        isClosed |= 2 * bytes > BYTES_MAX || 2 * ++work > services.locks().workPerTurn();
        return new GroupedCommit(this, number, transactions, roles);
    }

    /** Closes the group if its slots are needed, and then decides it. Call this method only while no batch is being evaluated. */
    void advance(long now) {
        if (decision == null && mustEnd()) {
            isClosed = true;
            decision = new GroupDecision(services, logRole, logged, nodes);
        }
        if (decision != null) {
            decision.advance(now);
        }
        if (hasEnded()) {
            memory.releaseAll();
        }
    }

    private boolean mustEnd() {
        return !isEmpty() && (isClosed || services.locks().areAwaited());
    }

    /** Whether {@link #advance} can go on at once. */
    boolean isReady() {
        return decision == null ? mustEnd() : decision.isReady();
    }

    boolean hasEnded() {
        return decision != null && decision.hasEnded();
    }

    OptionalInt committedBatches() {
        return Objects.requireNonNull(decision).committed();
    }
}
