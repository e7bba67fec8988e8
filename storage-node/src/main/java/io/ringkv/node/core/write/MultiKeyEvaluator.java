package io.ringkv.node.core.write;

import io.ringkv.node.core.multikey.OperationLimits;
import io.ringkv.node.core.multikey.OperationRows;
import io.ringkv.node.core.multikey.OperationStore;
import io.ringkv.node.core.multikey.RowKeyStore;
import io.ringkv.node.core.multikey.VerbExecutor;
import io.ringkv.node.core.multikey.WatchPosition;
import io.ringkv.node.core.multikey.WriteSize;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.script.ScriptBudget;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.script.StoppedException;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Evaluates multi-key operations (batches, scripts, Redis commands, COPY and RENAME), each atomically and
 * at one timestamp. An evaluation needs only the operation's own rows and script engine, so it can also run outside the
 * event loop.
 */
public final class MultiKeyEvaluator {
    /** An operation may produce this multiple of its size limit, counting values that it overwrites again. */
    private static final int REWRITE_FACTOR_MAX = 4;

    private static final Reply TOO_LARGE_FOR_VERBS = Reply.error(
            ErrorCode.TOO_LARGE,
            "only Redis commands can write this much to collections; nothing was written. Use CALL for every write");

    public static final Reply LEFT_SLOT =
            Reply.error(ErrorCode.CROSS_SLOT, "the operation needs another slot");
    private static final String MEMORY_FIELD = "memory-max";
    private static final int GARBAGE_LISTS_MAX = 1_024;

    /**
     * The result of evaluating an operation.
     *
     * @param rows the operation's writes; they are discarded if the reply is not OK
     * @param chunks the reply to a read that is too long for one message; otherwise empty
     */
    public record Decision(OperationRows rows, Reply reply, List<byte[]> chunks) {
        Decision(OperationRows rows, Reply reply) {
            this(rows, reply, List.of());
        }

        /** Whether the operation has to run as a cross-slot transaction instead. */
        boolean hasLeftSlot() {
            return reply.isError(ErrorCode.CROSS_SLOT);
        }

        boolean isRefused() {
            return !reply.isOk();
        }
    }

    private final OperationStore store;
    private final Scripts scripts;
    private final ScriptBudget budget;

    private MultiKeyEvaluator(OperationStore store, Scripts scripts, ScriptBudget budget) {
        this.store = store;
        this.scripts = scripts;
        this.budget = budget;
    }

    /**
     * Evaluates an operation in one slot. Throws {@link StoppedException} if the budget ran out first.
     *
     * @param mayLeaveSlot whether the operation becomes a cross-slot transaction if it needs another slot
     */
    static Decision evaluate(
            Operation operation,
            boolean mayLeaveSlot,
            OperationRows operationRows,
            Scripts scripts,
            ScriptBudget budget) {
        Request request = operation.request();
        if (request.has(Option.WAITER) && !request.isIn(operation.slot())) {
            return new Decision(operationRows, LEFT_SLOT);
        }
        RowKeyStore store = new RowKeyStore(operationRows, budget::isExhausted, operation.seed());
        if (mayLeaveSlot) {
            store.stopAtOtherSlots();
        }
        try {
            if (operationRows.limits().inBackground() && mayReplyInChunks(request)) {
                return joinedIfShort(store, scripts.callInChunks(request, store));
            }
            Reply reply = evaluate(request, store, scripts, budget);
            boolean versionsShift = operationRows.needsStaging()
                    && Operation.isMultiKey(request)
                    && reportsVersions(request);
            return new Decision(
                    operationRows, versionsShift && reply.isOk() ? TOO_LARGE_FOR_VERBS : reply);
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
     */
    public static Reply evaluate(
            Request request, OperationStore store, Scripts scripts, ScriptBudget budget) {
        MultiKeyEvaluator evaluator =
                new MultiKeyEvaluator(store, scripts, new SizeLimitedBudget(store, budget));
        try {
            Reply reply = request.verb() == Verb.BATCH
                    ? evaluator.batch(request)
                    : evaluator.run(request);
            store.allRows().forEach(OperationRows::loadReplacedRows);
            return reply;
        } catch (DamagedCollectionException e) {
            return Reply.error(ErrorCode.COMMAND_FAILED, "ERR " + e.getMessage());
        } catch (StoppedException e) {
            if (isTooLarge(store)) {
                return tooLarge(store.limits());
            }
            throw e;
        }
    }

    /** The replies of a command that is split by slot are merged, so they cannot be passed on in chunks. */
    private static boolean mayReplyInChunks(Request request) {
        return request.verb() == Verb.CALL
                && !request.writes()
                && !request.has(Option.WAITER)
                && Args.of(request).command().merge() == null;
    }

    private static Decision joinedIfShort(RowKeyStore store, List<byte[]> chunks) {
        long bytes = chunks.stream().mapToLong(chunk -> chunk.length).sum();
        OperationLimits limits = store.limits();
        return bytes > Math.min(limits.protocol().transactionBytesMax(), limits.memoryBytes() / 2)
                ? new Decision(store.rows(), Reply.ok(), chunks)
                : new Decision(
                        store.rows(), Reply.ok().withBlock(CommandExecutor.join(chunks, store)));
    }

    /** Staged pages take the log positions that the reply of a verb would have promised. */
    private static boolean reportsVersions(Request request) {
        return switch (request.verb()) {
            case BATCH -> request.parts().stream().anyMatch(MultiKeyEvaluator::reportsVersions);
            case CALL, EVAL -> false;
            default -> request.writes();
        };
    }

    private static Reply tooLarge(OperationLimits limits) {
        return Reply.error(
                ErrorCode.TOO_LARGE,
                "one operation writes up to " + Limits.OPERATION_KEYS_MAX + " keys and "
                        + (limits.protocol().operationBytesMax() >> 20)
                        + " MiB; nothing was written. Split it");
    }

    public static Reply outOfMemory(OperationLimits limits) {
        return Reply.error(
                        ErrorCode.TOO_LARGE,
                        "the operation needs more than the " + (limits.memoryBytes() >> 20)
                                + " MiB of memory that one may use on this node; nothing was written. Split it, or give the"
                                + " node a larger heap")
                .with(MEMORY_FIELD, limits.memoryBytes());
    }

    /** Stops a script as soon as it has written too much, so that it cannot exhaust the memory. */
    private record SizeLimitedBudget(OperationStore store, ScriptBudget budget)
            implements ScriptBudget {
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
            if (isTooLarge(store)) {
                throw new StoppedException();
            }
        }
    }

    private Reply run(Request request) {
        Reply reply = switch (request.verb()) {
            case CALL -> call(request);
            case EVAL -> scripts.run(request, store, budget);
            default -> VerbExecutor.execute(request, store);
        };
        return isTooLarge(store) ? tooLarge(store.limits()) : reply;
    }

    /** A blocking read of several slots that finds nothing learns where to wait from, as from a wait queue. */
    private Reply call(Request request) {
        Reply reply = scripts.call(request, store);
        if (request.writes()
                || !request.has(Option.WAITER)
                || !request.has(Option.CROSS_SLOT)
                || Args.of(request).command().blocking() == null
                || !RespValue.isNil(Objects.requireNonNull(reply.block()))) {
            return reply;
        }
        Args args = Args.of(request);
        try {
            Args resolved = Objects.requireNonNull(args.command().blocking())
                    .resolve(args, new Keyspace(store));
            return Reply.notFound().withBlock(RespArray.encode(resolved.words()));
        } catch (RespException e) {
            return Reply.error(ErrorCode.COMMAND_FAILED, e.error());
        }
    }

    private Reply batch(Request request) {
        List<Item> items = new ArrayList<>(request.parts().size());
        boolean continuesOnFailure = request.has(Option.EACH);
        long replyBytes = 0;
        for (Request part : request.parts()) {
            Version since = WatchPosition.of(part);
            if (since != null) {
                if (!store.rowsOf(part.key()).isUnchanged(part.key(), since)) {
                    return failedAt(Reply.conflict(), items);
                }
                items.add(new Item(Reply.ok().line()));
                continue;
            }
            Reply reply = run(part);
            byte[] block = reply.block();
            replyBytes += block == null ? 0 : block.length;
            if (replyBytes > store.limits().protocol().transactionBytesMax()) {
                return Reply.error(
                        ErrorCode.TOO_LARGE,
                        "the values are longer than "
                                + (store.limits().protocol().transactionBytesMax() >> 20)
                                + " MiB together; nothing was written. Read fewer at a time");
            }
            store.limits().memory().require(reply.blockBytes());
            String commandError = part.verb() == Verb.CALL ? RespValue.errorIn(block) : null;
            if (!continuesOnFailure && commandError != null) {
                return failedAt(Reply.error(ErrorCode.COMMAND_FAILED, commandError), items);
            }
            if (!continuesOnFailure && VerbExecutor.hasFailed(part, reply)) {
                return failedAt(reply, items);
            }
            items.add(new Item(reply.line()));
            if (isTooLarge(store)) {
                return tooLarge(store.limits());
            }
        }
        return Reply.ok().withItems(items);
    }

    /** Adds the position of the failed request to the reply, starting at 1. */
    private static Reply failedAt(Reply reply, List<Item> before) {
        return reply.with("at", before.size() + 1L);
    }

    static boolean isTooLarge(OperationStore store) {
        WriteSize size = store.size();
        long bytesMax = store.limits().protocol().operationBytesMax();
        return size.keys() > Limits.OPERATION_KEYS_MAX
                || size.garbageLists() > GARBAGE_LISTS_MAX
                || size.bytes() > bytesMax
                || size.bytesProduced() > REWRITE_FACTOR_MAX * bytesMax;
    }
}
