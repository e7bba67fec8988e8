package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.session.PerPrimaryRequests;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A command such as {@code MGET} or {@code DEL} on several slots, from its first attempt to its last. It sends its parts in steps, so that a
 * large command neither fills this node nor delays other clients.
 *
 * <p>A read must not see half of a cross-slot transaction (rule X10). A slot with an intent serves no read, so a transaction that was decided
 * before the attempt began is seen whole. Each reply names its slot's last transaction; unless all of those were known before, the read is
 * repeated.
 */
final class PendingSplit {
    /** What all split commands of a shard use. */
    record Context(
            RequestAdmission admission,
            OperationReplies replies,
            LastCommits commits,
            NodeBounds bounds) {}

    private enum Parts {
        /** Each has as many slots as the {@link CommandSplitter} takes at once. They cannot wait for a slot. */
        BATCHES,
        SLOTS,
        /** The only part is the whole command, as a cross-slot transaction, which cannot conflict. */
        TRANSACTION
    }

    /** The first attempt is torn whenever it learns of a transaction. */
    private static final int TORN_ATTEMPTS_MAX = 3;

    private static final int WINDOW_KEYS_MIN = 16;
    private static final int WINDOW_KEYS_MAX = 1_024;
    private static final long WINDOW_BYTES = 4 << 20;

    /** The memory of a written key, besides its bytes. */
    private static final int KEY_BYTES = 400;

    private static final Route OF_BATCH = Route.DEFAULT.with(Route.Scope.PER_PRIMARY);

    private final Operation whole;
    private final Args command;
    private final int[] slots;
    private final Context context;
    private final Runnable onProgress;
    private Parts parts;
    private int tornAttempts;
    private @Nullable Attempt attempt;

    /** @param onProgress runs after each reply to a part */
    PendingSplit(Operation whole, Context context, Runnable onProgress) {
        this.whole = whole;
        this.command = whole.command().args();
        this.slots = SplitCommand.slotsOf(whole.request().database(), command);
        this.context = context;
        this.onProgress = onProgress;
        Route route = whole.request().route();
        boolean mayBatch = whole.request().isPlain()
                && route.database() == 0
                && !route.timeout().isExplicit()
                && !route.knowsPlacement();
        this.parts = hasHugeWrite()
                ? Parts.TRANSACTION
                : mayBatch && !isNodeBusy() ? Parts.BATCHES : Parts.SLOTS;
    }

    /** A slot may refuse so much, after the other slots have applied their parts. */
    private boolean hasHugeWrite() {
        long bytesMax = context.bounds.limits().operationBytesMax();
        if (!command.writes() || command.size() + (long) KEY_BYTES * slots.length <= bytesMax) {
            return false;
        }
        SplitCommand bySlot = new SplitCommand(command, slots);
        return IntStream.range(0, bySlot.size())
                .anyMatch(part -> bySlot.bytesOf(part) + (long) KEY_BYTES * bySlot.keyCountOf(part)
                        > bytesMax);
    }

    private boolean isNodeBusy() {
        return context.replies.inFlight() > context.bounds.openOperationsMax() / 8;
    }

    Operation whole() {
        return whole;
    }

    boolean isTransaction() {
        return parts == Parts.TRANSACTION;
    }

    /** Starts the next attempt. The previous one must have ended. */
    void begin() {
        boolean isOnePart = parts == Parts.TRANSACTION
                || parts == Parts.BATCHES && PerPrimaryRequests.accepts(command);
        SplitCommand split = new SplitCommand(command, isOnePart ? new int[slots.length] : slots);
        attempt = new Attempt(parts == Parts.BATCHES && !isOnePart ? split.inBatches() : split);
    }

    Attempt attempt() {
        return Objects.requireNonNull(attempt);
    }

    final class Attempt {
        private final SplitCommand split;
        private final PartReplies received;
        private final long knownChanges = context.commits.changes();
        private final boolean mayBeTorn =
                !command.writes() && whole.level() != Level.ONE && !isTransaction();
        private int sent;
        private int keysInFlight;
        private long bytesInFlight;
        private long keysReceived;
        private long bytesReceived;
        private boolean hasFailed;
        private @Nullable Reply result;

        private Attempt(SplitCommand split) {
            this.split = split;
            this.received = new PartReplies(split.size(), context.replies, this::end);
        }

        boolean hasUnsent() {
            return sent < split.size();
        }

        boolean canSend() {
            return hasUnsent() && keysInFlight < windowKeys() && bytesInFlight < WINDOW_BYTES;
        }

        /** The values of single slots have no limit, so the first ones show how many fit. */
        private long windowKeys() {
            long fitting = command.writes() || parts == Parts.BATCHES
                    ? WINDOW_KEYS_MAX
                    : WINDOW_BYTES * keysReceived / (bytesReceived + 1);
            return isNodeBusy()
                    ? WINDOW_KEYS_MIN
                    : Math.max(WINDOW_KEYS_MIN, Math.min(fitting, WINDOW_KEYS_MAX));
        }

        /** Passes on the next parts, as many as fit into one turn of the event loop. */
        void send(long now, Consumer<Operation> route) {
            for (int keys = 0; keys < WINDOW_KEYS_MAX && canSend(); ) {
                int index = sent++;
                Args part = split.commandOf(index);
                keys += part.keys().size();
                keysInFlight += part.keys().size();
                bytesInFlight += part.size();
                DataRequest request = new DataRequest(
                        new CommandAction(part, whole.command().resp3()),
                        routeOf(part),
                        whole.request().origin());
                OperationReplies.OfStep receiver = reply -> receive(index, part, reply);
                Operation admitted = context.admission.admit(
                        now, whole.connection(), whole.sequence(), request, null, receiver);
                if (admitted != null) {
                    route.accept(admitted);
                }
            }
        }

        private Route routeOf(Args part) {
            Route route = parts == Parts.BATCHES && PerPrimaryRequests.accepts(part)
                    ? OF_BATCH
                    : whole.request()
                            .route()
                            .withOrder(false)
                            .with(isTransaction() ? Route.Scope.CROSS_SLOT : Route.Scope.SLOT);
            return mayBeTorn && split.size() > 1 ? route.withLastCommit() : route;
        }

        private void receive(int part, Args args, Reply reply) {
            keysInFlight -= args.keys().size();
            bytesInFlight -= args.size();
            keysReceived += args.keys().size();
            bytesReceived += reply.blockBytes();
            context.commits.learn(slots[split.firstIndexOf(part)], reply);
            Reply kept = split.size() == 1
                    ? reply
                    : Objects.requireNonNullElse(refusalToHold(reply.blockBytes()), reply);
            if (SplitCommand.failureIn(kept) != null) {
                hasFailed = true;
                while (hasUnsent()) {
                    received.add(sent++, kept);
                }
            }
            received.add(part, kept);
            onProgress.run();
        }

        /** Returns null if the command may hold this much more of its values. */
        private @Nullable Reply refusalToHold(long moreBytes) {
            Limits limits = context.bounds.limits();
            if (bytesReceived > limits.commandBytesMax()) {
                return Reply.error(ErrorCode.COMMAND_FAILED, CommandExecutor.replyTooLarge(limits));
            }
            return command.writes() ? null : context.replies.refusalToHold(moreBytes);
        }

        private void end(List<Reply> all) {
            if (!hasFailed && mayBeTorn && context.commits.hasChanged(slots, knownChanges)) {
                parts = ++tornAttempts < TORN_ATTEMPTS_MAX ? parts : Parts.TRANSACTION;
                result = Reply.conflict();
            } else {
                result = all.size() == 1 ? all.get(0) : merge(all);
                parts = mustRepeat() ? Parts.SLOTS : parts;
            }
            context.replies.hold(result);
        }

        /** Merging holds the parts, a buffer and the reply at once. */
        private Reply merge(List<Reply> all) {
            Reply refusal = hasFailed ? null : refusalToHold(3 * bytesReceived);
            return refusal == null ? split.merge(all) : refusal;
        }

        boolean hasEnded() {
            return result != null;
        }

        boolean mustRepeat() {
            return result != null && result.status() == Status.CONFLICT;
        }

        /** Returns the reply of an attempt that has ended, and no longer counts its memory. */
        Reply takeResult() {
            context.replies.release(Objects.requireNonNull(result));
            return result;
        }
    }
}
