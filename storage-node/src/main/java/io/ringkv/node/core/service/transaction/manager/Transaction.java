package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Deduplication;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.ScriptAction;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** A request in the manager's queue. It stays there until it has its reply, through any number of batches. */
public final class Transaction {
    /** The transactions of one client connection, which take effect in order. */
    record Stream(long connection, long client) {}

    /** Why a transaction has not committed yet. */
    enum Wait {
        /** Other transactions or long commands are ahead of it. */
        TURN,
        /** The primary of one of its slots is slow, but still replies. */
        SLOW_PRIMARY,
        /** One of its slots has failed. Only then does its timeout run. */
        FAULT
    }

    private static final long RETRY_NANOS = 20_000_000L;

    final DataRequest request;
    final int firstSlot;
    final Key firstKey;
    final @Nullable RequestId id;
    final Stream stream;
    final long arrivedAt;
    final long seed;
    final Consumer<Reply> respond;

    /** Set while a slot that the transaction needs is unavailable. */
    long notBefore;

    /** Whether it gets a batch to itself, in the background, because it needs too much time or too many rows. */
    boolean isLong;

    /** Whether its flushes and listings lock all slots, because it uses undeclared keys after a flush, or the listed keys have changed. */
    boolean locksAllSlots;

    /** The reply unless it turns out to be the retry of a transaction that has committed. */
    @Nullable
    Reply refusalUnlessRetry;

    /** Whether a run in the background may change existing pages in place. */
    boolean overwritesPages;

    Wait waitsFor = Wait.TURN;

    /** The slots in which it has met a long operation. */
    final Set<Integer> busySlots = new LinkedHashSet<>(0);

    /** The slots that have been unavailable for as long as the timeout has run. */
    private final Set<Integer> failedSlots = new LinkedHashSet<>(0);

    long deadline;
    private final long timeoutNanos;
    private final Forwarded header;
    boolean isInBatch;

    /** Whether its batch only waits for the replicas. */
    boolean isCommitting;

    /** What it needed when it last ran out of memory. */
    long wantedBytes;

    /** The stored result of an earlier attempt, or the error for the request id; null if the transaction is new. */
    @Nullable
    Reply earlierReply;

    /** The result in the current batch, which counts only if that commits. */
    @Nullable
    Reply reply;

    /** The slots that this result depends on. */
    List<LockedSlot> slots = List.of();

    /** @param connection that of the sending node */
    public Transaction(
            long connection,
            Operation operation,
            Forwarded header,
            long arrivedAt,
            long deadline,
            Consumer<Reply> respond) {
        this.request = operation.request();
        this.firstSlot = operation.slot();
        this.firstKey = operation.key();
        this.id = request.id();
        this.header = header;
        this.stream = new Stream(connection, header.client());
        this.arrivedAt = arrivedAt;
        this.deadline = deadline;
        this.timeoutNanos = deadline - arrivedAt;
        this.seed = operation.seed();
        this.respond = respond;
        this.overwritesPages = request.action().writes();
        this.isLong = request.action().isLarge()
                || request.route().scope() == Route.Scope.CROSS_SLOT_BACKGROUND
                || request.isFlush()
                || request.action() instanceof ScriptAction script
                        && script.call().keys().size() > Limits.OPERATION_KEYS_MAX;
    }

    /** Restarts the timeout of a transaction that only waits for its turn. */
    void keepWaiting(long now) {
        extendDeadline(now + timeoutNanos - deadline);
    }

    /** A transaction gets no turn before the earlier ones of its connection, so it must not time out before them. */
    void waitBehind(Transaction predecessor) {
        extendDeadline(predecessor.deadline - deadline);
    }

    /** Extends it at most as far as the sender allows. */
    void extendDeadline(long nanos) {
        long latest = arrivedAt + header.queueNanos();
        deadline = Math.max(deadline, Math.min(latest, deadline + nanos));
    }

    /** Records why some of these slots could not be locked, and sets the transaction aside. */
    void waitFor(long now, Collection<LockedSlot> needed, IntPredicate isLate) {
        needed.stream().filter(slot -> slot.isBusy).forEach(slot -> busySlots.add(slot.number));
        List<Integer> missed = needed.stream()
                .filter(slot -> slot.isUnavailable && !slot.isBusy)
                .map(slot -> slot.number)
                .toList();
        waitsFor = missed.isEmpty() ? Wait.TURN : Wait.SLOW_PRIMARY;
        if (!missed.stream().allMatch(isLate::test)) {
            stall();
            restartTimeoutIfRecovered(now, new LinkedHashSet<>(missed));
        }
        retryLater(now);
    }

    /** A move takes slots out of service one batch after another, so each outage gets a timeout of its own. */
    private void restartTimeoutIfRecovered(long now, Set<Integer> unavailable) {
        if (failedSlots.retainAll(unavailable) && failedSlots.isEmpty()) {
            keepWaiting(now);
        }
        if (failedSlots.isEmpty()) {
            failedSlots.addAll(unavailable);
        }
    }

    /** A transaction that waits for a failover keeps no other slot reserved. */
    void stall() {
        waitsFor = Wait.FAULT;
        busySlots.clear();
    }

    /** Locks alone do not end a fault, because a slot can be locked while its replicas refuse writes. */
    void slotsPrepared(long now) {
        waitsFor = Wait.TURN;
        keepWaiting(now);
    }

    boolean isStalled() {
        return waitsFor == Wait.FAULT;
    }

    void retryLater(long now) {
        notBefore = now + RETRY_NANOS;
    }

    /** Whether it is one of the commands that relaxed splits by slot, other than {@code MGET}. */
    boolean ignoresValues() {
        Declaration.Merge merge = request.action() instanceof CommandAction command
                ? command.args().command().merge()
                : null;
        return merge != null && merge != Declaration.Merge.ARRAY;
    }

    boolean hasIdOfThisNode() {
        return stream.connection() == OperationReplies.LOCAL && request.hasIdOfNode();
    }

    /** Returns the epoch of the sender's view. */
    long epoch() {
        return header.epoch();
    }

    /** Has the keys that the request names in some slots fetched. It may use others. */
    void wantDeclaredKeys(LockedSlots slots, IntPredicate isWanted) {
        int database = request.database();
        for (Action part : request.action().parts()) {
            database = part.databaseAfter(database);
            for (byte[] key :
                    part instanceof ScriptAction script ? script.call().keys() : part.keys()) {
                int slot = Slots.of(database, key);
                if (!PageKeys.isReserved(key) && isWanted.test(slot)) {
                    slots.want(slots.get(slot), new Key(slot, key));
                }
            }
        }
    }

    /** Whether the request id is stored even if nothing else is written. For the ids of a node, the sender decides. */
    boolean mustStoreId() {
        Deduplication deduplication = request.origin().deduplication();
        return deduplication != null && deduplication.storesWithoutWrite();
    }
}
