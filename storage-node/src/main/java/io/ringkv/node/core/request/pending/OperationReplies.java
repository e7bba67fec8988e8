package io.ringkv.node.core.request.pending;

import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.cluster.peer.MessageLimit;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.forward.FrameReceiver;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * Completes operations. Every reply passes through this class, so that each operation gets exactly one reply and is
 * counted. The reply to a client with an old epoch also carries the current epoch.
 */
public final class OperationReplies {

    public static final Reply CROSS_SLOT = Reply.error(
            ErrorCode.CROSS_SLOT,
            "keys of several slots need the main port; nothing was"
                    + " applied. Give them a common {tag}, such as {user:1}name and {user:1}mail");

    /** The field that marks the reply of a cross-slot transaction. */
    public static final String CROSS_SLOT_FIELD = "cross-slot";

    /** The connection of the requests that this node sends to itself. */
    public static final long LOCAL = -2;

    /** The connection of those among them whose replies are dropped. */
    public static final long MAINTENANCE = -3;

    /** The reply to a write whose first attempt has no reply. */
    public static final Reply CONNECTION_BROKE = Reply.error(
            ErrorCode.TIMEOUT,
            "the connection to the key's primary broke; the write may have taken effect."
                    + " Read the key, or repeat the request with the same --request-id");

    /** The objects of a request in flight, and a reply of up to {@link #SMALL_REPLY_BYTES}. */
    private static final int REQUEST_BYTES = 512;

    private static final int SMALL_REPLY_BYTES = 256;
    private static final int WORD_BYTES = 24;

    /** Takes the reply to a part of a split command, which has been admitted as a whole. */
    @FunctionalInterface
    public interface OfPart extends Consumer<Reply> {}

    /** Takes the reply to a step of a split command. A step counts as requests in flight, but its memory is that of the whole. */
    @FunctionalInterface
    public interface OfStep extends Consumer<Reply> {}

    private record Address(
            long connection,
            long sequence,
            int slot,
            @Nullable Attempt attempt) {
        Address(Operation operation) {
            this(
                    operation.connection(),
                    operation.sequence(),
                    operation.slot(),
                    operation.attempt());
        }
    }

    private final Map<Address, Consumer<Reply>> deferred = new LinkedHashMap<>();
    private final Network network;
    private final FrameReceiver frames;
    private final Traces traces;
    private final Supplier<MessageLimit> messageLimit;
    private final Reservation requestMemory;
    private final Reservation replyMemory;
    private @Nullable ObjLongConsumer<Reply> localReceiver;
    private BiFunction<Operation, Reply, Reply> scriptFilter = (operation, reply) -> reply;
    private Consumer<BatchAction> batchListener = batch -> {};
    private long epoch;
    private long inFlight;
    private long turnBytes;

    public OperationReplies(
            Network network,
            FrameReceiver frames,
            Traces traces,
            MemoryAccount memory,
            Supplier<MessageLimit> messageLimit) {
        this.messageLimit = messageLimit;
        this.requestMemory = memory.reservation(Purpose.REQUESTS);
        this.replyMemory = memory.reservation(Purpose.REPLIES);

        this.frames = frames;
        this.network = network;
        this.traces = traces;
    }

    /** Returns the log of traced operations. */
    public Traces traces() {
        return traces;
    }

    public void epoch(long newEpoch) {
        epoch = newEpoch;
    }

    /** Counts a new operation. Returns false if there is no memory for it, in which case it has been refused. */
    public boolean tryAdmit(Operation operation) {
        long bytes = bytesOf(operation, weightOf(operation));
        Reply refusal = operation.isForwarded() || operation.request().isSplit()
                ? null
                : messageLimit.get().refusalOf(operation.action().bytes());
        refusal = refusal != null || requestMemory.admits(bytes) ? refusal : requestMemory.refuse();
        count(operation);
        traces.received(operation);
        if (refusal != null) {
            complete(operation, refusal);
        }
        return refusal == null;
    }

    /** Counts an operation that cannot be refused, because it takes the place of one that was admitted. */
    public void count(Operation operation) {
        int weight = weightOf(operation);
        inFlight += weight;
        requestMemory.add(bytesOf(operation, weight));
    }

    /** Stops counting an operation, which is completed or replaced. */
    public void uncount(Operation operation) {
        int weight = weightOf(operation);
        inFlight -= weight;
        requestMemory.release(bytesOf(operation, weight));
        InvariantViolation.require(inFlight >= 0, "every operation is answered once");
    }

    /** A split write is admitted with room for its parts, which cannot be refused once they have been sent. */
    private static int weightOf(Operation operation) {
        if (operation.onReply() instanceof OfPart) {
            return 0;
        }
        return operation.request().isPerPrimary() && operation.isWrite()
                ? operation.action().keyCount()
                : 1;
    }

    private static long bytesOf(Operation operation, long weight) {
        Action action = operation.action();
        return weight == 0 || operation.onReply() instanceof OfStep
                ? 0
                : weight * REQUEST_BYTES + action.bytes() + WORD_BYTES * action.wordCount();
    }

    private static long bytesOf(Reply reply) {
        long bytes = reply.blockBytes();
        return bytes > SMALL_REPLY_BYTES ? bytes : 0;
    }

    /** Returns the number of admitted operations that have no reply yet. */
    public long inFlight() {
        return inFlight;
    }

    public boolean canHold(long replyBytes) {
        return replyBytes <= SMALL_REPLY_BYTES || replyMemory.admits(replyBytes);
    }

    /** Returns null if a reply of this size can wait. */
    public @Nullable Reply refusalToHold(long replyBytes) {
        return canHold(replyBytes) ? null : replyMemory.refuse();
    }

    /** Refuses an operation that has had no effect yet, unless a reply of this size can wait for the replicas. */
    public boolean refuseIfCannotHold(Operation operation, long replyBytes) {
        return refuse(operation, refusalToHold(replyBytes));
    }

    private boolean refuse(Operation operation, @Nullable Reply refusal) {
        if (refusal != null) {
            complete(operation, refusal);
        }
        return refusal != null;
    }

    /** Refuses an operation that has had no effect yet, if another node could not take its reply. */
    public boolean refuseIfTooLong(Operation operation, long replyBytes) {
        return refuse(operation, messageLimit.get().refusalOf(replyBytes));
    }

    /** Reserves the memory of a reply while it waits for the replicas. */
    public void hold(Reply reply) {
        replyMemory.add(bytesOf(reply));
    }

    public void release(Reply reply) {
        replyMemory.release(bytesOf(reply));
    }

    /** Reserves the memory of a reply that waits for nothing, but stays in the output until the turn ends. */
    public void holdForTurn(Reply reply) {
        turnBytes += bytesOf(reply);
        hold(reply);
    }

    public void endTurn() {
        replyMemory.release(turnBytes);
        turnBytes = 0;
    }

    public long heldBytes() {
        return replyMemory.bytes();
    }

    /** Passes the operation's reply to a holder, which completes the operation again after {@link #stopDeferring}. */
    public void defer(Operation operation, Consumer<Reply> holder) {
        deferred.put(new Address(operation), holder);
    }

    public void stopDeferring(Operation operation) {
        deferred.remove(new Address(operation));
    }

    /** Sets the receiver of the replies to the requests of the connection {@link #LOCAL}, by their sequences. */
    public void sendLocalRepliesTo(ObjLongConsumer<Reply> receiver) {
        localReceiver = receiver;
    }

    /** Sets the function that the replies to the scripts of this node's clients pass through. */
    public void filterScriptReplies(BiFunction<Operation, Reply, Reply> filter) {
        scriptFilter = filter;
    }

    /** Sets the listener for the batches of this node's clients that have succeeded. */
    public void onBatchExecuted(Consumer<BatchAction> listener) {
        batchListener = listener;
    }

    public void complete(Operation operation, Reply reply) {
        Consumer<Reply> holder =
                deferred.isEmpty() || reply.isError() ? null : deferred.get(new Address(operation));
        if (holder != null) {
            holder.accept(reply);
            return;
        }
        Peer.ReplyHandler sender = operation.localSender();
        if (sender != null) {
            sender.reply(reply);
            return;
        }
        uncount(operation);
        RetryState retry = operation.retry();
        Reply result = retry == null ? reply : retry.finishWith(reply);
        if (!operation.isForwarded() && operation.action().hasScript()) {
            result = scriptFilter.apply(operation, result);
        }
        if (operation.action() instanceof BatchAction batch
                && !operation.isForwarded()
                && result.isOk()) {
            batchListener.accept(batch);
        }
        Reply withEpoch = operation.epoch() < epoch ? result.with("epoch", epoch) : result;
        traces.replied(operation, withEpoch);
        if (operation.isForwarded() && isWorthLogging(operation)) {

            network.recordForwarded(
                    operation.connection(), operation.arrivedAt(), operation.request(), reply);
        }
        Consumer<Reply> onReply = operation.onReply();
        if (onReply == null) {
            send(operation.connection(), operation.sequence(), withEpoch);
        } else {
            onReply.accept(withEpoch);
        }
    }

    /** The many ordinary requests of other nodes would crowd those of this node's clients out of the slow log. */
    private static boolean isWorthLogging(Operation forwarded) {
        boolean hasOwnTimeout = forwarded.queueNanos() == 0;
        return !forwarded.request().isPlain() && !forwarded.request().isRun()
                || hasOwnTimeout
                || forwarded.action().bytes() >= RequestFrame.FULL_BYTES;
    }

    /** Only a request that has not become an operation is answered with this directly. */
    public void send(long connection, long sequence, Reply reply) {
        if (connection == MAINTENANCE) {
            return;
        }
        if (connection == LOCAL) {
            Objects.requireNonNull(localReceiver).accept(reply, sequence);
        } else if (FrameReceiver.isFramed(sequence)) {
            frames.reply(connection, sequence, reply);
        } else {
            network.sendReply(connection, sequence, reply);
        }
    }

    /** @param retryAfter how long the client should wait before retrying */
    public void overloaded(Operation operation, String message, String retryAfter) {
        complete(
                operation,
                Reply.error(ErrorCode.OVERLOADED, message).with("retry-after", retryAfter));
    }

    public void unavailable(Operation operation, String message) {
        complete(
                operation,
                Reply.error(ErrorCode.UNAVAILABLE, message).with("slot", operation.slot()));
    }
}
