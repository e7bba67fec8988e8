package io.ringkv.node.core.execution.write;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.VerbExecutor;
import io.ringkv.node.core.execution.buffer.WatchPosition;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.ExecutionBudget;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Evaluates Redis commands, scripts, verbs and batches, each atomically and at one timestamp. An evaluation needs
 * only the operation's own rows and engine, so it can also run outside the event loop.
 */
public final class CommandEvaluator {
    /** A node that decodes the reply to a batch needs this much for each part. */
    private static final int PART_REPLY_BYTES = 128;

    private static final int STEPS_PER_PART = 5;

    public static final Reply LEFT_SLOT =
            Reply.error(ErrorCode.CROSS_SLOT, "the operation needs another slot");

    private static final String MEMORY_FIELD = "memory-max";

    private final CommandEngine engine;
    private final ExecutionBudget budget;
    private final @Nullable Keyspace shared;

    /** The database that the batch has selected. */
    private OperationStore store;

    private CommandEvaluator(
            OperationStore store,
            @Nullable Keyspace shared,
            CommandEngine engine,
            ExecutionBudget budget) {
        this.shared = shared;
        this.store = store;
        this.engine = engine;
        this.budget = budget;
    }

    /** Evaluates an operation in the background or on a replica. Throws {@link StoppedException} if the budget ran out first. */
    static Decision evaluateInSlot(
            Operation operation,
            OperationRows operationRows,
            CommandEngine engine,
            ExecutionBudget budget) {
        DataRequest request = operation.request();
        engine.libraryDraft().discard();
        if (request.isOfWaiter() && !request.action().isIn(operation.slot())) {
            return new Decision(operationRows, LEFT_SLOT);
        }
        RowKeyStore store = new RowKeyStore(operationRows, budget::isExhausted, operation.seed());
        if (!operation.followsRedirection()) {
            store.stopAtOtherSlots();
        }
        try {
            if (operationRows.limits().inBackground() && mayReplyInChunks(request)) {
                return joinedIfShort(store, engine.callInChunks(operation.command(), store));
            }
            return new Decision(operationRows, evaluate(request, store, null, engine, budget));
        } catch (StoppedException e) {
            if (store.hasLeftSlot()) {
                return new Decision(operationRows, LEFT_SLOT);
            }
            if (store.isOutOfMemory() && operationRows.limits().inBackground()) {
                return new Decision(operationRows, outOfMemory(operationRows.limits()));
            }
            throw e;
        }
    }

    /**
     * Runs the request, and returns its reply. The store's changes must be discarded unless that is OK. Throws
     * {@link StoppedException} if the budget or the store has stopped the operation.
     *
     * @param shared what a command uses, if it has others before or after it
     */
    public static Reply evaluate(
            DataRequest request,
            OperationStore store,
            @Nullable Keyspace shared,
            CommandEngine engine,
            ExecutionBudget budget) {
        if (store.exceedsTurn(request.action()) && !store.limits().inBackground()) {
            throw new StoppedException();
        }
        if (request.action().writes() && request.action().isSingleRow()) {
            store.firstRows().forSingleVerb(request.id());
        }
        CommandEvaluator evaluator = new CommandEvaluator(store, shared, engine, budget);
        try {
            Reply reply = request.isOfWaiter()
                            && request.isCrossSlot()
                            && request.action() instanceof CommandAction command
                    ? evaluator.tryAllKeys(command)
                    : evaluator.run(request.action());
            if (store.limits().inBackground()) {
                store.allRows().forEach(OperationRows::loadReplacedRows);
            }
            stopIfTooLarge(store);
            return reply;
        } catch (DamagedCollectionException e) {
            return Reply.error(ErrorCode.COMMAND_FAILED, "ERR " + e.getMessage());
        } catch (StoppedException e) {
            if (store.limits().inBackground() && isTooLarge(store)) {
                return tooLarge(store.limits());
            }
            throw e;
        }
    }

    /** The replies of a command that is split by slot are merged, so they cannot be passed on in chunks. */
    private static boolean mayReplyInChunks(DataRequest request) {
        return request.action() instanceof CommandAction command
                && !command.writes()
                && !request.isOfWaiter()
                && command.args().command().merge() == null;
    }

    private static Decision joinedIfShort(RowKeyStore store, List<byte[]> chunks) {
        long bytes = chunks.stream().mapToLong(chunk -> chunk.length).sum();
        OperationLimits limits = store.limits();
        return bytes > Math.min(limits.bounds().rowBytes(false), limits.memoryBytes() / 2)
                ? new Decision(store.rows(), Reply.ok(), chunks, null, List.of())
                : new Decision(
                        store.rows(),
                        Reply.ok().withBlock(CommandExecutor.join(chunks, store::requireMemory)));
    }

    private static Reply tooLarge(OperationLimits limits) {
        return Reply.error(
                ErrorCode.TOO_LARGE,
                "one operation writes up to " + (limits.bounds().rowBytes(true) >> 20)
                        + " MiB; nothing was written. Split it, or " + Limits.RAISE_HEAP);
    }

    public static Reply outOfMemory(OperationLimits limits) {
        return Reply.error(
                        ErrorCode.TOO_LARGE,
                        "the operation needs more than the " + (limits.memoryBytes() >> 20)
                                + " MiB of memory that one may use on this node; nothing was written. Split it, or "
                                + Limits.RAISE_HEAP)
                .with(MEMORY_FIELD, limits.memoryBytes());
    }

    /** Stops a script as soon as it has written too much, so that it cannot exhaust the memory. */
    private record SizeLimitedBudget(OperationStore store, ExecutionBudget budget)
            implements ExecutionBudget {
        @Override
        public boolean isExhausted() {
            return budget.isExhausted();
        }

        @Override
        public boolean mayHold(long bytes) {
            return store.limits().memory().tryHoldForScript(bytes);
        }

        @Override
        public void onCommand(long bytes) {
            budget.onCommand(bytes);
            // Check here, because the engine polls the budget only every few thousand steps, in
            // which a script can write gigabytes.
            stopIfTooLarge(store);
        }
    }

    private Reply run(Action action) {

        if (action instanceof BatchAction batch) {
            return batch(batch);
        }
        store.beginCommand(action.keyCount(), action.writes());
        if (action instanceof CommandAction command) {
            Keyspace keys = shared == null ? new Keyspace(store) : shared;
            return Reply.ok()
                    .withBlock(engine.executor().execute(command.args(), keys, command.resp3()));
        }
        return action instanceof ScriptAction script
                ? engine.scripts().run(script, store, new SizeLimitedBudget(store, budget))
                : VerbExecutor.execute((VerbAction) action, store);
    }

    /** A blocking read of several slots that finds nothing learns where to wait from, as from a wait queue. */
    private Reply tryAllKeys(CommandAction command) {
        Reply reply = run(command);
        Args args = command.args();
        if (command.writes()
                || args.command().blocking() == null
                || !RespValue.isNil(Objects.requireNonNull(reply.block()))) {
            return reply;
        }

        try {
            Args resolved = Objects.requireNonNull(args.command().blocking())
                    .resolve(args, new Keyspace(store));
            return Reply.notFound().withBlock(RespArray.encode(resolved.words()));
        } catch (RespException e) {
            return Reply.error(ErrorCode.COMMAND_FAILED, e.error());
        }
    }

    private Reply batch(BatchAction batch) {
        List<Item> items = new ArrayList<>(batch.parts().size());
        boolean continuesOnFailure = batch.mode() != BatchAction.Mode.ALL_OR_NOTHING;
        long replyBytes =
                batch.isLarge() ? (long) PART_REPLY_BYTES * batch.parts().size() : 0;
        for (Action part : batch.parts()) {
            Version since = WatchPosition.of(part);
            if (since != null) {
                if (!store.rowsOf(part.key()).isUnchanged(part.key(), since)) {
                    return failedAt(Reply.conflict(), items);
                }
                items.add(new Item(Reply.ok().line()));
                continue;
            }
            if (!select(part)) {
                return failedAt(
                        Reply.error(
                                ErrorCode.COMMAND_FAILED,
                                "ERR SELECT is not allowed in cluster mode"),
                        items);
            }
            Reply reply = run(part);
            byte[] block = reply.block();
            replyBytes += block == null ? 0 : block.length;
            if (replyBytes > store.limits().protocol().commandBytesMax()) {
                return Reply.error(
                        ErrorCode.TOO_LARGE,
                        "the replies are longer than "
                                + (store.limits().protocol().commandBytesMax() >> 20)
                                + " MiB together; nothing was written. "
                                + Limits.READ_FEWER);
            }
            store.limits().memory().require(PART_REPLY_BYTES + reply.blockBytes());
            String commandError = part instanceof CommandAction ? RespValue.errorIn(block) : null;
            if (!continuesOnFailure && commandError != null) {
                return failedAt(Reply.error(ErrorCode.COMMAND_FAILED, commandError), items);
            }
            if (!continuesOnFailure && VerbExecutor.hasFailed(part, reply)) {
                return failedAt(reply, items);
            }
            items.add(new Item(reply.line()));
            stopIfTooLarge(store);
            store.spend(STEPS_PER_PART);
        }
        return Reply.ok().withItems(items);
    }

    /** Returns false if the part selects a database that the operation cannot use. */
    private boolean select(Action part) {
        int current = Slots.databaseOf(store.slot());
        int next = part.databaseAfter(current);
        OperationStore selected = next == current ? store : store.inDatabase(next);
        store = selected == null ? store : selected;
        return selected != null;
    }

    /** Adds the position of the failed request to the reply, starting at 1. */
    private static Reply failedAt(Reply reply, List<Item> before) {
        return reply.with("at", before.size() + 1L);
    }

    static void stopIfTooLarge(OperationStore store) {
        if (isTooLarge(store)) {
            throw new StoppedException();
        }
    }

    /** On the event loop, the values that were overwritten again count too, because they have taken time. */
    private static boolean isTooLarge(OperationStore store) {
        WriteSize size = store.size();

        OperationLimits limits = store.limits();
        boolean fits = store.fitsIntoMessage(size);
        return limits.inBackground()
                ? !fits && size.memoryBytes() > limits.bounds().rowBytes(true)
                : !fits || size.bytesProduced() > size.bytes() + Limits.OPERATION_BYTES_MAX;
    }
}
