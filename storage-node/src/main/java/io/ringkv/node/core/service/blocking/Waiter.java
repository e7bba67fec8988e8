package io.ringkv.node.core.service.blocking;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.RetryQueue;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.OwnRequestIds;
import io.ringkv.node.core.request.pending.RetryState;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Blocking;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Deduplication;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.Timeout;
import io.ringkv.redis.request.WaiterAttempt;
import io.ringkv.redis.wire.CommandReader;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * One blocking command on its client's node. It tries its slots one after the other, with at most one attempt in flight
 * (rule K1), or all at once in the consistency group. It sleeps when none has anything. This class decides what follows each reply; {@link BlockedClients} does it.
 */
final class Waiter extends RetryQueue.Entry<Waiter> {
    enum Next {
        ATTEMPT,
        /** Attempt again after a pause. */
        RETRY,
        SLEEP,
        /** Send {@link #result} to the client. */
        FINISH
    }

    /** How long attempts may fail before the client gets the error. A failover takes a few seconds. */
    private static final long FAILING_NANOS_MAX = 30_000_000_000L;

    private static final long ATTEMPT_NANOS_MIN = 1_000_000_000L;
    private static final long YEARS_100_MILLIS = 3_155_760_000_000L;
    private static final int KEY_BYTES = 300;
    private static final int WORD_BYTES = 24;

    /** The command for the keys of one slot. */
    static final class Part {
        final int slot;
        Args args;

        /** Whether the slot's primary may have this part in its wait queues. */
        boolean isQueued;

        /** The command as its primary has resolved it, which counts once the round is complete. */
        private @Nullable Args resolved;

        private long ticket;
        private boolean skipsQueue;

        Part(int slot, Args args, boolean skipsQueue) {
            this.slot = slot;
            this.args = args;
            this.skipsQueue = skipsQueue;
        }
    }

    /** The id of the first part. The others have the following ones. */
    final long id;

    final long connection;
    final long sequence;
    final long deadline;
    final List<Part> parts = new ArrayList<>();
    final Args args;
    final Route route;
    BlockedClients.@Nullable Cache cache;
    private final boolean resp3;
    private final Blocking blocking;
    private final List<byte[]> found = new ArrayList<>(1);
    private final Reservation memory;
    private final LastCommits commits;
    private final boolean isStrict;
    private @Nullable RoundCheck check;

    /** Until then, a failed attempt is retried even if the wait is shorter, so that it outlasts a failover. */
    private long requestDeadline = Long.MAX_VALUE;

    private long foundBytes;
    private int current;

    /** Whether the only part has keys of several slots, which needs the consistency group. */
    private boolean isInGroup;

    private boolean hasSlept;
    private boolean isWoken;
    private boolean isTimedOut;
    private boolean isGone;
    private long failingSince = Long.MAX_VALUE;
    private @Nullable RetryState pop;

    /** The command that puts back what was taken for a client that is gone. */
    private @Nullable Part undo;

    /** The command for all keys, while it is tried as a cross-slot transaction. */
    private @Nullable Part whole;

    private @Nullable Reply cancellation;
    private @Nullable Reply result;

    /**
     * @param memory takes what one slot has returned, while the others are tried
     */
    Waiter(
            long id,
            long now,
            long connection,
            long sequence,
            CommandAction command,
            Route route,
            Reservation memory,
            LastCommits commits,
            boolean isStrict,
            boolean hasGroup)
            throws RespException {
        this.commits = commits;
        this.isStrict = isStrict;
        this.memory = memory;
        this.id = id;
        this.connection = connection;
        this.sequence = sequence;
        this.args = command.args();
        this.route = route;
        this.resp3 = command.resp3();
        this.blocking = Objects.requireNonNull(args.command().blocking());
        long millis = args.blockMillis();
        this.deadline = millis == 0 || millis > YEARS_100_MILLIS
                ? Long.MAX_VALUE
                : now + millis * 1_000_000;
        parts.add(new Part(slotOfKey(0), args, blocking.runsFirst(args)));
        if (args.waitsInSeveralSlots(route.database())) {
            // With relaxed, the client's earlier commands may still be on their way to the other
            // slots.
            isInGroup = hasGroup
                    && isStrict
                    && route.level() == Level.QUORUM
                    && !route.followsRedirects();
            if (!isInGroup) {
                splitByKey();
            }
        }
    }

    private int slotOfKey(int index) {
        return Slots.of(route.database(), args.keys().get(index));
    }

    /** Replaces the only part by one for each key. These keep its ticket, but not an element that was reserved for it. */
    private void splitByKey() {
        Part all = parts.remove(0);
        isInGroup = false;
        // A transaction at level all needs every node.
        boolean isChecked = isStrict || !args.writes() || route.level() != Level.ALL;
        for (int i = 0; i < args.keys().size(); i++) {
            parts.add(new Part(
                    slotOfKey(i), blocking.forKey(all.args, i), !isChecked && all.skipsQueue));
            parts.get(i).ticket = all.ticket;
        }
        parts.get(0).isQueued = all.isQueued;
        if (isChecked) {
            check = new RoundCheck(
                    commits, parts.stream().mapToInt(part -> part.slot).toArray(), directKeys());
            whole = all.skipsQueue ? new Part(all.slot, args, true) : null;
        }
    }

    /**
     * A round cannot be repeated if it has changed several keys. With strict, an earlier key may have got an element by the
     * time a later one is tried, so only the first key of a pop needs no transaction.
     */
    private int directKeys() {
        if (blocking.readsAllKeys() && (args.writes() || isStrict)) {
            return 0;
        }
        return isStrict ? 1 : parts.size();
    }

    /** Estimates the memory of a waiting command, on its node or on a primary. Each key may get a copy of the options. */
    static long bytesOf(Args args) {
        long keys = args.keys().size();
        long optionWords = Math.max(0, args.count() - 2 * keys);
        return args.size()
                + (long) WORD_BYTES * args.count()
                + keys * (KEY_BYTES + Long.BYTES * optionWords);
    }

    private Part part() {
        return undo != null ? undo : whole != null ? whole : parts.get(current);
    }

    /** Returns the next attempt; null if the wait is over, and {@link #result} is ready. */
    @Nullable
    DataRequest attempt(long now, OwnRequestIds ids, long timeoutNanos) {
        requestDeadline = Math.min(requestDeadline, now + timeoutNanos);
        if (isOver()) {
            dropPartialRead();
            finish(endOfWait());
            return null;
        }
        Part part = part();
        isWoken &= current > 0;
        // The repetition of a pop must store its result, so that the original cannot take effect
        // later.
        boolean skipsQueue = part.skipsQueue || isUncertain();
        part.isQueued |= !skipsQueue;
        long timeout = Math.min(timeoutNanos, Math.max(ATTEMPT_NANOS_MIN, deadline - now));
        Deduplication deduplication = null;
        if (part.args.writes()) {
            pop = pop == null ? ids.next(now, part.slot) : pop;
            deduplication = pop.deduplication();
        }
        RoundCheck round = undo == null && whole == null ? check : null;
        WaiterAttempt waiter = new WaiterAttempt(
                skipsQueue ? 0 : id + current,
                part.ticket,
                round == null ? null : round.beginAttempt(current));
        return new DataRequest(
                new CommandAction(part.args, resp3),
                routeOf(part, round != null && round.isConditional(current), timeout),
                new Origin(deduplication, waiter, null, 0, true));
    }

    private Route routeOf(Part part, boolean isConditional, long timeoutNanos) {
        boolean mayRedirect =
                route.followsRedirects() && !hasSlept && undo == null && !isUncertain();
        return new Route(
                route.database(),
                part.args.writes() ? route.level() : Level.QUORUM,
                whole != null && undo == null ? Route.Scope.CROSS_SLOT : Route.Scope.SLOT,
                false,
                isConditional,
                mayRedirect,
                Route.NO_EPOCH,
                Timeout.of(timeoutNanos));
    }

    /** A pop that may have happened is always resolved first (rule K3). */
    private boolean isOver() {
        return !isUncertain() && undo == null && (cancellation != null || isTimedOut && hasSlept);
    }

    private Reply endOfWait() {
        if (!found.isEmpty()) {
            return Reply.ok().withBlock(found.size() == 1 ? found.get(0) : merged());
        }
        return cancellation == null ? nil() : cancellation;
    }

    Reply nil() {
        return Reply.ok()
                .withBlock((resp3 ? "_\r\n" : "*-1\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Joins arrays or maps that have one element each. */
    private byte[] merged() {
        ByteBuf all = Unpooled.buffer()
                .writeByte(found.get(0)[0])
                .writeBytes(WholeNumber.text(found.size()));
        all.writeByte('\r').writeByte('\n');
        found.forEach(
                one -> all.writeBytes(one, "*1\r\n".length(), one.length - "*1\r\n".length()));
        return ByteBufUtil.getBytes(all);
    }

    /** @param repeatsPops false only to show what rule K3 prevents */
    Next onReply(long now, Reply reply, boolean repeatsPops) {
        boolean isTooLarge = reply.isError(ErrorCode.TOO_LARGE) && !isUncertain();
        if (isInGroup && undo == null && (isTooLarge || reply.status() == Status.CONFLICT)) {
            finishPop();
            splitByKey();
            return Next.ATTEMPT;
        }
        if (whole != null && undo == null && isTooLarge) {
            // A consumer whose backlog exceeds one transaction would otherwise be stuck.
            finishPop();
            whole = null;
            check = null;
            return Next.ATTEMPT;
        }
        if (reply.isError()) {
            return onError(now, reply, repeatsPops);
        }
        boolean skippedQueue = part().skipsQueue || isUncertain();
        failingSince = Long.MAX_VALUE;
        finishPop();
        if (undo != null) {
            return finish(RespValue.errorIn(reply.block()) == null ? endOfWait() : reply);
        }
        Part part = part();
        if (whole != null) {
            return onTransactionReply(part, reply);
        }
        if (check != null) {
            check.observe(current, reply);
            if (reply.status() == Status.CONFLICT) {
                return repeatRound(check);
            }
        }
        part.skipsQueue = false;
        part.isQueued &= reply.status() == Status.NOT_FOUND || skippedQueue;
        byte[] block = reply.block();
        if (reply.status() == Status.NOT_FOUND) {
            part.ticket = reply.longField("ticket", 0);
            part.resolved = block == null
                    ? null
                    : new Args(part.args.command(), CommandReader.parse(block));
            return nextPart();
        }
        if (block == null || RespValue.isNil(block)) {
            // The attempt was not queued, so nobody would wake it.
            return Next.ATTEMPT;
        }
        return RespValue.errorIn(block) == null
                ? onData(part, block)
                : finish(found.isEmpty() ? reply : endOfWait());
    }

    private Next onTransactionReply(Part part, Reply reply) {
        byte[] block = Objects.requireNonNull(reply.block());
        if (reply.status() == Status.NOT_FOUND) {
            Args resolved = new Args(part.args.command(), CommandReader.parse(block));
            for (int i = 0; i < parts.size(); i++) {
                parts.get(i).args = blocking.forKey(resolved, i);
            }
        } else if (!RespValue.isNil(block)) {
            return RespValue.errorIn(block) == null ? onData(part, block) : finish(reply);
        }
        // All keys were empty, so the wait may time out. The next round joins their queues.
        whole = null;
        hasSlept = true;
        return Next.ATTEMPT;
    }

    private Next repeatRound(RoundCheck failed) {
        if (failed.needsTransactionAfterConflict(current)) {
            whole = new Part(
                    parts.get(0).slot,
                    blocking.forAllKeys(
                            args, parts.stream().map(part -> part.args).toList()),
                    true);
        }
        dropPartialRead();
        parts.forEach(part -> part.resolved = null);
        current = 0;
        return Next.ATTEMPT;
    }

    /** What some of the slots have returned may be half of a transaction. Without the check it may have been taken, too. */
    private void dropPartialRead() {
        if (check != null && !found.isEmpty()) {
            found.clear();
            memory.release(foundBytes);
            foundBytes = 0;
            current = 0;
        }
    }

    private Next onData(Part part, byte[] block) {
        List<byte[]> putBack =
                isGone ? blocking.undo(part.args, RespValue.parse(block)) : List.of();
        if (!putBack.isEmpty()) {
            undo = new Part(
                    Slots.of(route.database(), putBack.get(1)),
                    new Args(Objects.requireNonNull(RedisCommands.TABLE.find(putBack)), putBack),
                    true);
            return Next.ATTEMPT;
        }
        found.add(block);
        if (whole == null
                && blocking.readsAllKeys()
                && foundBytes + block.length < Limits.OPERATION_BYTES_MAX
                && memory.tryAdd(block.length)) {
            foundBytes += block.length;
            return nextPart();
        }
        return finish(endOfWait());
    }

    /** Returns the memory that is reserved for a partial result. */
    long foundBytes() {
        return foundBytes;
    }

    private Next nextPart() {
        if (current + 1 < parts.size()) {
            current++;
            return Next.ATTEMPT;
        }
        if (check != null) {
            boolean hasResult =
                    !found.isEmpty() || parts.stream().anyMatch(part -> part.resolved != null);
            if (hasResult && check.mayBeTorn()) {
                return repeatRound(check);
            }
            check.resetConflicts();
        }
        for (Part part : parts) {
            part.args = Objects.requireNonNullElse(part.resolved, part.args);
            part.resolved = null;
        }
        current = 0;
        hasSlept = true;
        if (!found.isEmpty() || isOver()) {
            return finish(endOfWait());
        }
        return isWoken ? Next.ATTEMPT : Next.SLEEP;
    }

    private Next onError(long now, Reply error, boolean repeatsPops) {
        dropPartialRead();
        boolean isUnknown = error.errorClass() == ErrorClass.UNKNOWN;
        boolean isExpired = error.isError(ErrorCode.TOO_OLD);
        boolean mustRepeat = isUncertain() || isUnknown && !isExpired && repeatsPops;
        if (isUnknown && pop != null) {
            pop.markUncertain();
        }
        if (!mustRepeat) {
            finishPop();
        }
        failingSince = Math.min(failingSince, now);
        boolean isTemporary = isUnknown
                || error.isError(ErrorCode.UNAVAILABLE)
                || error.isError(ErrorCode.OVERLOADED);
        boolean mustResolve = isUncertain() || undo != null;
        boolean keepsTrying = mustResolve
                ? !(isUncertain() && isExpired)
                : isTemporary
                        && found.isEmpty()
                        && (hasSlept || !isTimedOut || now < requestDeadline);
        if (keepsTrying && now - failingSince < FAILING_NANOS_MAX) {
            return Next.RETRY;
        }
        if (!found.isEmpty()) {
            return finish(endOfWait());
        }
        return finish(
                mustResolve
                        ? Reply.error(
                                ErrorCode.TIMEOUT,
                                "the key's primary did not confirm the pop; an element may have been taken")
                        : error);
    }

    /** Whether the current attempt is a new pop, and neither resolves nor undoes an earlier one. */
    boolean takesElement() {
        return args.writes() && undo == null && !isUncertain();
    }

    /** Whether the last pop may have happened. */
    private boolean isUncertain() {
        return pop != null && pop.isUncertain();
    }

    private void finishPop() {
        if (pop != null) {
            pop.finish();
            pop = null;
        }
    }

    private Next finish(Reply reply) {
        result = reply;
        return Next.FINISH;
    }

    Reply result() {
        return Objects.requireNonNull(result);
    }

    /** Whether an element was taken for a client that is gone, and could not be put back. */
    boolean mayHaveLostElement() {
        return isGone && (isUncertain() || undo != null && !result().equals(cancellation));
    }

    void wake() {
        isWoken = true;
    }

    void timeOut() {
        isTimedOut = true;
    }

    /** @param clientIsGone whether what an attempt in flight takes must be put back (rule K4) */
    void cancel(Reply reply, boolean clientIsGone) {
        cancellation = reply;
        isGone |= clientIsGone;
    }
}
