package io.ringkv.node.core.transaction;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.multikey.Audience;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.memory.MemoryAccount;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.memory.Reservation;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The transactions that the manager commits together. It fetches their rows and runs them, in as many passes as they
 * need; has each slot append an intent; and then writes the decision. Before that it may give up at any time, and the
 * transactions return to the queue.
 */
final class TransactionBatch {
    /** What all batches of a node share. */
    record Services(
            NodeConfig config,
            TransactionLog log,
            Participants participants,
            RowFetcher fetcher,
            Background background,
            MemoryAccount memory,
            Scripts scripts,
            Audience audience,
            ClusterClock clock) {}

    private enum Phase {
        FETCHING,
        EVALUATING,
        PREPARING,
        DECIDING,
        ENDED
    }

    /** After this many passes, the transactions with a result no longer wait for the others. */
    private static final int PASSES_MAX = 8;

    private static final long RETRY_NANOS = 20_000_000L;

    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the transaction did not finish in time; nothing was written. Do less work in each transaction");

    private static final Reply KILLED = Reply.error(
            ErrorCode.TOO_LARGE, "Script killed by user with SCRIPT KILL; nothing was written");

    private final Services services;
    private final PrimaryRole role;
    private final Version id;
    private final LockedSlots slots;
    private final Reservation rowMemory;
    private final Reservation resultMemory;
    private final List<Transaction> all;
    private final List<Transaction> pending;
    private final List<Transaction> evaluated = new ArrayList<>();
    private final Set<Transaction.Stream> blocked = new LinkedHashSet<>();
    private final Set<Integer> usedSlots = new LinkedHashSet<>();
    private final Set<Integer> refusedSlots = new LinkedHashSet<>();
    private Phase phase = Phase.FETCHING;
    private @Nullable Evaluation evaluation;
    private Background.@Nullable WorkHandle running;
    private DurableWrites.@Nullable Wait decision;
    private int passes;
    private long bytes;
    private boolean isCancelled;
    private boolean isKilled;
    private boolean writes;

    TransactionBatch(
            long now, Services services, PrimaryRole role, List<Transaction> transactions) {
        this.services = services;
        this.role = role;
        this.id = services.log.openBatch();
        this.slots = new LockedSlots(services.config.bounds().crossSlotBytes());
        this.rowMemory = services.memory.reservation(Purpose.COMMANDS);
        this.resultMemory = services.memory.reservation(Purpose.COMMANDS);
        this.all = transactions;
        this.pending = new ArrayList<>(transactions);
        for (Transaction transaction : transactions) {
            transaction.isInBatch = true;
            transaction.slots = new LinkedHashSet<>();
            for (byte[] key : transaction.declaredKeys()) {
                int slot = Slots.of(transaction.request.database(), key);
                if (!PageKeys.isReserved(key)) {
                    slots.want(slots.get(slot), new Key(slot, key));
                }
            }
        }

        rowMemory.add(slots.nextFetchBytes());
        services.fetcher.fetch(
                now,
                id,
                slots,
                transactions.stream().filter(each -> each.id != null).toList());
    }

    /** Once the batch has ended, its transactions either have their reply, or wait for another batch. */
    boolean hasEnded() {
        return phase == Phase.ENDED;
    }

    List<Transaction> transactions() {
        return all;
    }

    /** Whether the decision has been written, so that the transactions may take effect. */
    boolean isDeciding() {
        return phase == Phase.DECIDING;
    }

    /** Whether {@link #advance} can go on at once. */
    boolean isReady() {
        return phase == Phase.DECIDING
                ? decision != null && decision.isDurable()
                : services.participants.hasReplies();
    }

    /** Stops the script that is running. Returns false if there is none. */
    boolean kill() {
        isKilled = phase == Phase.EVALUATING && pending.stream().anyMatch(Transaction::hasScript);
        if (isKilled) {
            cancel();
        }
        return isKilled;
    }

    private void cancel() {
        isCancelled = true;
        Objects.requireNonNull(running).cancel();
    }

    /** Takes all steps that wait for nothing. */
    void advance(long now) {
        Phase before = Phase.ENDED;
        while (phase != before && phase != Phase.ENDED) {
            before = phase;
            step(now);
        }
    }

    private void step(long now) {
        if (phase == Phase.EVALUATING) {
            awaitEvaluation(now, Objects.requireNonNull(evaluation));
        } else if (role.hasEnded()) {
            // The next manager has the decision or not, and the slots will ask it.
            end(now, phase == Phase.DECIDING ? null : Step.ABORT);
        } else if (phase == Phase.DECIDING) {
            if (Objects.requireNonNull(decision).isDurable()) {
                end(now, Step.COMMIT);
            }
        } else if (services.participants.collect(now)) {
            if (phase == Phase.FETCHING) {
                evaluate(now);
            } else {
                decide(now);
            }
        }
    }

    private void evaluate(long now) {
        rowMemory.resize(slots.bytes());
        if (slots.exceedsLimits()) {
            if (evaluated.isEmpty() && all.size() == 1) {
                all.get(0).reply = slots.tooLarge();
            } else if (evaluated.isEmpty()) {
                pending.get(0).runsAlone = true;
            }
            prepare(now);
            return;
        }
        Evaluation.Settings settings = new Evaluation.Settings(
                services.config, services.memory, resultMemory, services.clock.millis(now));
        evaluation = new Evaluation(
                List.copyOf(pending),
                slots,
                blocked,
                settings,
                services.scripts,
                services.audience);
        phase = Phase.EVALUATING;
        running = services.background.submit(evaluation);
    }

    private void awaitEvaluation(long now, Evaluation pass) {
        if (!pass.isFinished()) {
            if (role.hasEnded() || pending.stream().anyMatch(each -> each.deadline <= now)) {
                cancel();
            }
            return;
        }
        passes++;
        bytes += pass.bytes;
        pass.setAside.forEach(each -> each.notBefore = now + RETRY_NANOS);
        pending.removeAll(new LinkedHashSet<>(pass.setAside));
        pending.stream().filter(each -> each.reply != null).forEach(evaluated::add);
        pending.removeIf(each -> each.reply != null);
        Transaction stopped = pass.stopped;
        if (stopped != null && isKilled && stopped.hasScript()) {
            stopped.reply = KILLED;
        } else if (stopped != null && (!isCancelled || stopped.deadline <= now)) {
            stopped.reply = TOO_LONG;
        }
        boolean isFull = !evaluated.isEmpty()
                && (passes >= PASSES_MAX || bytes > Evaluation.BATCH_BYTES_MAX);
        if (pending.isEmpty() || isFull || isCancelled || stopped != null || hasTimedOut(now)) {
            prepare(now);
        } else if (tryReserveNextFetch()) {
            phase = Phase.FETCHING;
            services.fetcher.fetch(now, id, slots, List.of());
        } else {
            services.memory.budget().countWait();
            Transaction first = pending.get(0);
            // Only a transaction that runs alone is known to need these rows.
            first.wantedBytes = all.size() == 1 ? slots.bytes() + slots.nextFetchBytes() : 0;
            first.runsAlone = true;
            prepare(now);
        }
    }

    /** One batch runs at a time, so the reserve covers a small one. */
    private boolean tryReserveNextFetch() {
        long more = slots.nextFetchBytes();
        boolean fits = more <= LockedSlots.FIRST_FETCH_BYTES || rowMemory.fits(more);
        rowMemory.add(fits ? more : 0);
        return fits;
    }

    private boolean hasTimedOut(long now) {
        return pending.get(0).deadline <= now;
    }

    /** The slots that were only read get an intent too, or a write could come between the read and the decision (rule X2). */
    private void prepare(long now) {
        phase = Phase.PREPARING;
        evaluated.forEach(each -> usedSlots.addAll(each.slots));
        writes = usedSlots.stream().anyMatch(slot -> !slots.get(slot).changes.isEmpty());
        if (writes && !role.rules().isEnabled(Rule.X2)) {
            usedSlots.removeIf(slot -> slots.get(slot).changes.isEmpty());
        }
        Map<String, List<Intent.Prepared>> byNode = new TreeMap<>();
        for (int number : usedSlots) {
            LockedSlot slot = slots.get(number);
            if (slot.node == null || slot.state == null) {
                refusedSlots.add(number);
                continue;
            }
            byte[] intent = writes ? new Intent(id, slot.changes).encode() : new byte[0];
            byNode.computeIfAbsent(slot.node, any -> new ArrayList<>())
                    .add(new Intent.Prepared(number, slot.state.position(), intent));
        }
        byNode.forEach((node, prepared) -> services.participants.call(
                now,
                node,
                (writes ? Step.PREPARE : Step.VALIDATE)
                        .request(id, Intent.Prepared.encode(prepared))
                        .build(),
                block -> refusedSlots.addAll(
                        block == null
                                ? prepared.stream().map(Intent.Prepared::slot).toList()
                                : Wire.decodeSlots(block))));
    }

    private void decide(long now) {
        if (!refusedSlots.isEmpty()) {
            for (Transaction each : evaluated) {
                each.notBefore = each.slots.stream().anyMatch(refusedSlots::contains)
                        ? now + RETRY_NANOS
                        : 0;
            }
            end(now, Step.ABORT);
        } else if (writes) {
            phase = Phase.DECIDING;
            decision = services.log.decide(role, id, usedSlots);
        } else {
            end(now, Step.COMMIT);
        }
    }

    /** @param outcome null if it is unknown */
    private void end(long now, @Nullable Step outcome) {
        phase = Phase.ENDED;
        rowMemory.releaseAll();
        resultMemory.releaseAll();
        services.participants.abandon();
        if (decision != null) {
            decision.abandon();
        }
        if (!role.hasEnded()) {
            services.log.closeBatch();
        }
        for (Transaction each : evaluated) {
            each.reply = outcome == Step.COMMIT
                    ? each.reply
                    : outcome == null ? TransactionManager.TERM_ENDED : null;
        }
        all.forEach(each -> each.isInBatch = false);
        if (outcome != null) {
            services.fetcher.learnFrom(slots);
            Request request = outcome.request(id, new byte[0]).build();
            slots.all().stream()
                    .map(slot -> slot.node)
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(node -> services.participants.notify(now, node, request));
        }
    }

    /** Returns the transactions that will take effect if the decision survives. */
    List<Transaction> evaluated() {
        return evaluated;
    }
}
