package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.append.SlotChanges;
import io.ringkv.node.core.execution.buffer.PageWrite;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.transaction.participant.DurableWrites;
import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.node.core.service.transaction.wire.Intent;
import io.ringkv.node.core.service.transaction.wire.Step;
import io.ringkv.node.core.service.transaction.wire.TransactionFields;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Commits a batch in one phase or in two, publishes its messages, and unlocks its slots.
 * If it aborts, it takes the replies from the transactions.
 */
final class BatchCommit {
    private enum Phase {
        NEW,
        /** The slots store their staged pages and their intents. */
        PREPARING,
        /** The log stores the decision. */
        DECIDING,
        /** The replicas store the changes of a one-phase commit. */
        STORING,
        PUBLISHING,
        /** The slots are unlocked. */
        ENDED
    }

    /** A round of a large batch ends after this many bytes of intents. */
    private static final int ROUND_BYTES = 256 << 10;

    /** The intent of a flush is only a flag, so more of them share the disk sync of a round. */
    private static final int FLUSHES_PER_ROW = 4;

    /** Two phases would lock the slots for several times as long as a turn of this length. */
    private static final int ONE_PHASE_TURNS_MAX = 16;

    private final ManagerServices services;
    private final PrimaryRole logRole;
    private final LockedSlots slots;
    private final List<Transaction> transactions;
    private final Set<LockedSlot> used = new LinkedHashSet<>();
    private final Deque<LockedSlot> unprepared = new ArrayDeque<>();
    private final List<Integer> withIntents = new ArrayList<>();
    private final Set<Integer> refused = new LinkedHashSet<>();

    /** Whether the manager publishes the messages, while the slots are locked (rule X13). Otherwise each slot does. */
    private final boolean publishes;

    /** Whether the slots are prepared in several rounds, so that no turn takes long. */
    private final boolean isLarge;

    private Phase phase = Phase.NEW;
    private DurableWrites.@Nullable Wait decision;
    private boolean isLocal = true;
    private boolean writes;

    /** Set by a one-phase commit. */
    private @Nullable LogEnd written;

    private boolean allowsNextBatch;
    private boolean isDelivered;

    BatchCommit(
            ManagerServices services,
            PrimaryRole logRole,
            LockedSlots slots,
            List<Transaction> transactions) {
        this.services = services;
        this.logRole = logRole;
        this.slots = slots;
        this.transactions = transactions;
        this.publishes = slots.needsMessageOrder;
        transactions.forEach(each -> used.addAll(each.slots));
        for (LockedSlot slot : used) {
            isLocal &= services.config().id().equals(slot.node);
            writes |= !slot.changes.isEmpty();
        }
        isLarge = transactions.size() == 1 && transactions.get(0).isLong && exceedsTurns(1);
        isLocal &= !isLarge;
        // An intent delays the scans of its whole node, so staging comes first.
        used.forEach(slot -> {
            if (slot.staging == null) {
                unprepared.addLast(slot);
            } else {
                unprepared.addFirst(slot);
            }
        });
    }

    private boolean exceedsTurns(long turns) {
        long rows = 0;
        long bytes = 0;
        for (LockedSlot slot : used) {
            rows += Math.max(1, slot.changes.rows().size());
            bytes += slot.changes.bytes();
            if (slot.staging != null || rows > turns * rowsPerTurn() || bytes > 16L * ROUND_BYTES) {
                return true;
            }
        }
        return false;
    }

    private int rowsPerTurn() {
        return services.config().bounds().rowsPerTurn();
    }

    boolean isDecided() {
        return phase.compareTo(Phase.PREPARING) > 0;
    }

    boolean hasEnded() {
        return phase == Phase.ENDED && !isStoring();
    }

    private boolean isStoring() {
        return written != null && !isStored(written) && !written.role().hasEnded();
    }

    private static boolean isStored(LogEnd end) {
        return end.role().committed() >= end.sequence();
    }

    /** Whether the term has ended before the replicas had a one-phase commit. The next primary has all of it or nothing. */
    boolean isInDoubt() {
        return written != null && !isStored(written) && written.role().hasEnded();
    }

    /** Whether the batch only waits for its replicas, which get the next one after it. */
    boolean allowsNextBatch() {
        return allowsNextBatch;
    }

    /** A power cut before the decision is on disk loses a batch as a whole, so a local one replies as other writes do. */
    boolean canReply() {
        return hasEnded() || isLocal && !publishes && decision != null && decision.isCommitted();
    }

    boolean isReady() {
        return switch (phase) {
            case NEW -> true;
            case PREPARING -> services.participants().isIdle();
            case DECIDING -> Objects.requireNonNull(decision).isDurable();
            case STORING ->
                isInDoubt()
                        || !isStoring()
                                && used.stream()
                                        .allMatch(slot ->
                                                services.messages().areDelivered(slot.number));
            case PUBLISHING -> isDelivered;
            case ENDED -> false;
        };
    }

    /** @param followsOthers whether earlier batches still wait for their replicas */
    void advance(long now, boolean followsOthers) {
        if (logRole.hasEnded() && !isDecided()) {
            abort(now);
        } else if (logRole.hasEnded() && phase == Phase.DECIDING) {
            // The next manager has the decision or not, and the slots will ask it.
            transactions.forEach(each -> each.reply = TransactionManager.TERM_ENDED);
            if (publishes) {
                services.messages()
                        .reportGap(slots.messages.stream()
                                .filter(Message::isNotification)
                                .toList());
            }
            phase = Phase.ENDED;
        }
        for (services.participants().collect(now);
                isReady();
                services.participants().collect(now)) {
            switch (phase) {
                case NEW -> start(now, followsOthers);
                case PREPARING -> {
                    if (refused.isEmpty() && !unprepared.isEmpty()) {
                        prepare(now);
                    } else {
                        decide(now);
                    }
                }
                case DECIDING -> publish();
                case STORING -> {
                    if (isInDoubt()) {
                        services.messages().reportGap(slots.messages);
                        unlock(now, BatchOutcome.COMMITTED);
                    } else {
                        publish();
                    }
                }
                default -> unlock(now, BatchOutcome.COMMITTED);
            }
        }
    }

    /** Only the consistency group orders a batch after those that are not committed yet. */
    private void start(long now, boolean followsOthers) {
        OnePhaseCommit onePhase = services.onePhase();
        boolean isInGroup = onePhase.isInGroup(used);
        if ((isLocal || isLarge && isInGroup && !exceedsTurns(ONE_PHASE_TURNS_MAX))
                && !used.isEmpty()
                && (followsOthers ? isInGroup : writes)
                && onePhase.isPossible(now, slots.batch, used)) {
            commitInOnePhase(now);
            allowsNextBatch = isInGroup && !publishes;
        } else if (followsOthers) {
            abort(now);
        } else {
            prepare(now);
        }
    }

    private void commitInOnePhase(long now) {
        if (publishes) {
            used.forEach(slot -> slot.changes.messages().clear());
        } else if (services.config().durability() != Durability.FSYNC
                && services.onePhase()
                        .roleOf(used.iterator().next())
                        .followers()
                        .isEmpty()) {
            // The replies leave in this turn, so this node will not retry its own transactions.
            dropOwnRequestIds();
        }
        phase = Phase.STORING;
        written = services.onePhase().write(used);
        if (!publishes) {
            unlock(now, BatchOutcome.COMMITTED);
        }
    }

    private void dropOwnRequestIds() {
        for (Transaction each : transactions) {
            if (each.hasIdOfThisNode()) {
                slots.get(each.firstSlot)
                        .changes
                        .results()
                        .removeIf(result -> result.id().equals(each.id));
            }
        }
    }

    /**
     * The slots that were only read get an intent too, or a write could come between the read and the other intents (rule
     * X2). If all slots are local, they are checked and get their intents in one step, so nothing can.
     */
    private void prepare(long now) {
        phase = Phase.PREPARING;
        Map<String, List<Intent.Prepared>> byNode = new TreeMap<>();
        long bytes = 0;
        int workLeft = rowsPerTurn() * FLUSHES_PER_ROW;
        while (!unprepared.isEmpty() && (!isLarge || workLeft > 0 && bytes < ROUND_BYTES)) {
            LockedSlot slot = unprepared.element();
            workLeft -=
                    slot.changes.flushes() && slot.changes.rows().isEmpty() ? 1 : FLUSHES_PER_ROW;
            if (slot.node == null || slot.state == null) {
                refused.add(slot.number);
            } else if (slot.staging != null && !slot.staging.isDone()) {
                stage(now, slot.node, slot, slot.staging.next());
                break;
            } else if (!writes || !slot.changes.isEmpty() || logRole.rules().isEnabled(Rule.X2)) {
                Intent.Prepared prepared =
                        new Intent.Prepared(slot.number, slot.logEnd(), intentOf(slot));
                byNode.computeIfAbsent(slot.node, any -> new ArrayList<>()).add(prepared);
                bytes += prepared.intent().length;
            }
            unprepared.remove();
        }
        byNode.forEach((node, prepared) ->
                call(now, node, writes ? Step.PREPARE : Step.VALIDATE, prepared));
        if (isLarge) {
            transactions.get(0).keepWaiting(now);
        }
    }

    private void stage(long now, String node, LockedSlot slot, List<PageWrite> pages) {
        SlotChanges entry = new SlotChanges();
        pages.forEach(page -> page.addTo(slot.number, entry.rows()));
        byte[] encoded = new Intent(slots.batch, entry, false).encode();
        call(
                now,
                node,
                Step.STAGE,
                List.of(new Intent.Prepared(slot.number, slot.logEnd(), encoded)));
        slot.stagedRows += pages.size();
    }

    private void call(long now, String node, Step step, List<Intent.Prepared> prepared) {
        Request.Builder request = step.request(slots.batch, Intent.Prepared.encode(prepared));
        if (publishes) {
            request.option(Option.MODE, Step.PUBLISHES);
        }
        services.participants()
                .call(
                        now,
                        node,
                        request.build(),
                        block -> refused.addAll(
                                block == null
                                        ? prepared.stream()
                                                .map(Intent.Prepared::slot)
                                                .toList()
                                        : TransactionFields.decodeSlots(block)));
    }

    private byte[] intentOf(LockedSlot slot) {
        if (!writes || isLocal && slot.changes.isEmpty()) {
            return Intent.Prepared.NO_INTENT;
        }
        withIntents.add(slot.number);
        return new Intent(slots.batch, slot.changes, publishes).encode();
    }

    private void decide(long now) {
        refused.forEach(slot -> slots.get(slot).isUnavailable = true);
        for (Transaction each : transactions) {
            if (!refused.isEmpty() && each.slots.stream().anyMatch(slot -> slot.isUnavailable)) {
                each.waitFor(now, each.slots, services.participants()::isLate);
            } else {
                each.slotsPrepared(now);
            }
        }
        if (!refused.isEmpty()) {
            abort(now);
        } else if (writes) {
            phase = Phase.DECIDING;
            decision = services.log()
                    .decide(
                            logRole,
                            slots.batch,
                            withIntents,
                            isLarge && withIntents.size() > rowsPerTurn());
        } else {
            unlock(now, BatchOutcome.COMMITTED);
        }
    }

    private void publish() {
        phase = Phase.PUBLISHING;
        if (decision != null) {
            decision.abandon();
        }
        // An operation of the consistency group keeps its messages under only one of its slots.
        services.messages().publishCommitted();
        services.messages()
                .publish(publishes ? slots.messages : List.of(), () -> isDelivered = true);
    }

    private void abort(long now) {
        transactions.forEach(each -> each.reply = null);
        unlock(now, BatchOutcome.ABORTED);
    }

    private void unlock(long now, BatchOutcome outcome) {
        phase = Phase.ENDED;
        if (!logRole.hasEnded()) {
            services.log().closeBatch();
        }
        services.participants().sendOutcome(now, slots.batch, outcome, slots.nodes());
    }
}
