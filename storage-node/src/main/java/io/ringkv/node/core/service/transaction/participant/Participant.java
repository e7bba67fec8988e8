package io.ringkv.node.core.service.transaction.participant;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.node.core.service.transaction.wire.Intent;
import io.ringkv.node.core.service.transaction.wire.LockReply;
import io.ringkv.node.core.service.transaction.wire.LockRequest;
import io.ringkv.node.core.service.transaction.wire.LockResult;
import io.ringkv.node.core.service.transaction.wire.Step;
import io.ringkv.node.core.service.transaction.wire.TransactionFields;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** This node's part in the batches of the transaction manager, for the slots of which it is the primary. */
public final class Participant {
    /** A reply to {@link Step#STAGE}, {@link Step#PREPARE}, {@link Step#VALIDATE} or {@link Step#SYNC} that waits for the replicas. */
    private static final class Vote {
        final Version batch;
        final Consumer<List<Integer>> respond;
        final List<Integer> refused = new ArrayList<>();
        final Map<PrimaryRole, BooleanSupplier> waiting = new LinkedHashMap<>();
        final List<DurableWrites.Wait> writes = new ArrayList<>();

        /** @param respond takes the slots that have refused */
        Vote(Version batch, Consumer<List<Integer>> respond) {
            this.batch = batch;
            this.respond = respond;
        }

        /** The slots become safe in about their order, so it stops at the first one that still waits. */
        boolean isComplete() {
            for (Iterator<Map.Entry<PrimaryRole, BooleanSupplier>> all =
                            waiting.entrySet().iterator();
                    all.hasNext();
                    all.remove()) {
                Map.Entry<PrimaryRole, BooleanSupplier> slot = all.next();
                if (slot.getKey().hasEnded()) {
                    refused.add(slot.getKey().slotNumber());
                } else if (!slot.getValue().getAsBoolean()) {
                    return false;
                }
            }
            return true;
        }

        void send() {
            waiting.keySet().forEach(role -> refused.add(role.slotNumber()));
            writes.forEach(DurableWrites.Wait::abandon);
            respond.accept(refused);
        }
    }

    private static final Reply NOT_SERVING =
            Reply.error(ErrorCode.UNAVAILABLE, "this node does not serve all of these slots");

    private final RoleTable roles;
    private final Rows rows;
    private final RequestPath requests;
    private final SlotLocks locks;
    private final DurableWrites durableWrites;
    private final AccessTimes accessTimes;

    private final List<Vote> votes = new ArrayList<>();

    public Participant(
            LocalSlots storage,
            RequestPath requests,
            SlotLocks locks,
            DurableWrites durableWrites) {
        this.accessTimes = storage.accessTimes();
        this.rows = storage.rows();
        this.roles = storage.roles();
        this.requests = requests;
        this.locks = locks;
        this.durableWrites = durableWrites;
    }

    public void request(long now, Request request, Consumer<Reply> respond) {
        Version batch = Step.batchOf(request);
        Step step = Step.of(request);
        switch (step) {
            case LOCK -> {
                List<LockRequest> wanted = LockRequest.decode(request.requiredValue());
                LockResult result = lock(now, batch, wanted, request.longOption(Option.COUNT, 0));
                respond.accept(Reply.ok().withBlock(result.encode()));
            }
            case STAGE, PREPARE, VALIDATE -> vote(now, batch, request, respond);
            case SYNC -> sync(batch, request, respond);
            default -> {
                BatchOutcome outcome = step == Step.COMMIT
                        ? new BatchOutcome((int) request.longOption(Option.COUNT, 0), false)
                        : BatchOutcome.ABORTED;
                end(now, batch, outcome, TransactionFields.decodeSlots(request.requiredValue()));
                respond.accept(Reply.ok());
            }
        }
    }

    /** @param reserved the slots of all nodes for which transactions wait */
    public void end(long now, Version batch, BatchOutcome outcome, Collection<Integer> reserved) {
        // The manager has given up on whatever it has not been told yet.
        sendVotesIf(vote -> vote.batch.compareTo(batch) <= 0);
        locks.reserve(now, reserved);
        locks.resolve(
                now,
                lock -> lock.batch.equals(batch) || !lock.role.rules().isEnabled(Rule.X6),
                outcome);
    }

    private @Nullable SlotLock tryLock(long now, int slot, Version batch) {
        PrimaryRole role = roles.of(slot);
        boolean isAvailable = role != null
                && role.serves()
                && !role.holdsRequests()
                && !(requests.pauses.holdsAllWrites() && role.rules().isEnabled(Rule.X11))
                && !requests.writes.isBusy(slot)
                && requests.writes.admission.hasSpaceForIds(role)
                && requests.writes.admission.canReplicate(now, role);
        return role != null && isAvailable ? locks.tryLock(now, role, batch) : null;
    }

    public LockResult lock(long now, Version batch, List<LockRequest> wanted, long replyBytesMax) {
        List<LockReply> replies = new ArrayList<>(wanted.size());
        List<Integer> busy = new ArrayList<>(0);
        long bytes = 0;
        for (LockRequest request : wanted) {
            SlotLock lock = tryLock(now, request.slot(), batch);
            if (lock == null) {
                if (requests.writes.isBusy(request.slot()) || locks.isResolving(request.slot())) {
                    busy.add(request.slot());
                }
                continue;
            }
            List<byte[]> found = new ArrayList<>(request.keys().size());
            for (int i = 0; i < request.keys().size() && bytes <= replyBytesMax; i++) {
                Key key = request.keys().get(i);
                Row row = rows.find(key);
                accessTimes.recordAccess(now, key);
                found.add(row == null ? LockReply.ABSENT : row.bytes());
                bytes += found.get(i).length;
            }
            Slot slot = lock.role.slot();
            List<byte[]> results = new ArrayList<>(request.ids().size());
            request.ids().forEach(query -> results.add(resultOf(lock, query)));
            replies.add(new LockReply(
                    request.slot(),
                    lock.role.newest(),
                    slot.watermarks().purged(),
                    slot.watermarks().floorMs(),
                    requests.writes.admission.hasSpace(lock.role),
                    found,
                    results));
        }
        return new LockResult(replies, busy);
    }

    private byte[] resultOf(SlotLock lock, LockRequest.IdQuery query) {
        Slot slot = lock.role.slot();
        RequestIds ids = requests.writes.requestIds;
        Key key = new Key(slot.number(), query.key());
        ids.acknowledge(query.id(), query.settled());
        StoredRequestId stored = ids.find(slot, key, rows.peekWithoutValue(key), query.id());

        return stored == null ? LockReply.ABSENT : stored.encode();
    }

    private void vote(long now, Version batch, Request request, Consumer<Reply> respond) {
        Vote vote = new Vote(
                batch,
                refused -> respond.accept(
                        Reply.ok().withBlock(TransactionFields.encodeSlots(refused))));
        boolean stages = Step.of(request) == Step.STAGE;
        boolean publishes = Step.PUBLISHES.equals(request.option(Option.MODE));
        for (Intent.Prepared prepared : Intent.Prepared.decode(request.requiredValue())) {
            int slot = prepared.slot();
            SlotLock lock = lockIfUnchanged(now, slot, batch, prepared.position());
            if (lock == null || stages && requests.writes.admission.diskIsFull()) {
                vote.refused.add(slot);
                continue;
            }
            BooleanSupplier isSafe = prepared.intent().length == 0
                    ? confirm(now, lock.role)
                    : stages
                            ? stage(lock.role, prepared.intent())
                            : writeIntent(vote, lock, prepared.intent());
            vote.waiting.put(
                    lock.role,
                    () -> isSafe.getAsBoolean()
                            && (!publishes || requests.writes.messages.areDelivered(slot)));
        }
        votes.add(vote);
    }

    private BooleanSupplier confirm(long now, PrimaryRole role) {
        long round = requests.reads.requestRound(now);
        LogEnd end = LogEnd.of(role);
        return () -> end.isCommitted() && requests.reads.isConfirmed(round, role);
    }

    /** Waits for the commit of the previous entry, so that the replicas keep up. */
    private BooleanSupplier stage(PrimaryRole role, byte[] pages) {
        LogEnd previous = LogEnd.of(role);
        requests.writes.internal.write(
                role, Intent.decode(role.slotNumber(), pages).changes());
        return previous::isCommitted;
    }

    private BooleanSupplier writeIntent(Vote vote, SlotLock lock, byte[] intent) {
        locks.writeIntent(lock, intent);
        return awaitDisks(vote, lock.role);
    }

    private BooleanSupplier awaitDisks(Vote vote, PrimaryRole role) {
        DurableWrites.Wait written = durableWrites.await(role);
        vote.writes.add(written);
        return written::isDurable;
    }

    /** A primary whose view is older than the manager's may have been replaced before the group began, and so must not reply. */
    private void sync(Version group, Request request, Consumer<Reply> respond) {
        List<Integer> numbers = new ArrayList<>();
        Vote vote = new Vote(
                group,
                refused -> respond.accept(
                        refused.isEmpty()
                                ? Reply.ok().withBlock(TransactionFields.encodeNumbers(numbers))
                                : NOT_SERVING));
        for (Intent.Prepared queried : Intent.Prepared.decode(request.requiredValue())) {
            PrimaryRole role = roles.of(queried.slot());
            int number = locks.lastNumber(queried.slot(), group);
            numbers.add(number);
            if (role == null
                    || !role.serves()
                    || role.term() < queried.position().term()) {
                vote.refused.add(queried.slot());
            } else if (number > 0) {
                vote.waiting.put(role, awaitDisks(vote, role));
            }
        }
        votes.add(vote);
    }

    /** The lock may have been lost meanwhile, so only the position proves that the batch has read this state (rule X1). */
    public @Nullable SlotLock lockIfUnchanged(long now, int slot, Version batch, Version position) {
        SlotLock lock = tryLock(now, slot, batch);
        return lock != null
                        && (lock.role.newest().equals(position)
                                || !lock.role.rules().isEnabled(Rule.X1))
                ? lock
                : null;
    }

    /** Sends the votes that are complete, or that the end of a term has decided. */
    public void sendVotes() {
        sendVotesIf(Vote::isComplete);
    }

    private void sendVotesIf(Predicate<Vote> condition) {
        if (!votes.isEmpty()) {
            List<Vote> due = votes.stream().filter(condition).toList();
            votes.removeAll(due);
            due.forEach(Vote::send);
        }
    }

    /** Drops the votes of batches whose manager is gone, which their slots have ended by now. */
    public void tick() {
        sendVotesIf(vote -> locks.all().stream().noneMatch(lock -> lock.batch.equals(vote.batch)));
    }
}
