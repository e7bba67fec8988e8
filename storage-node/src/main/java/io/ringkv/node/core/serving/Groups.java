package io.ringkv.node.core.serving;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.node.core.group.VerbExecutor;

import io.ringkv.node.core.group.OperationRows;
import io.ringkv.node.core.group.WatchPosition;
import io.ringkv.node.core.script.ScriptBudget;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.script.StoppedException;

import java.util.ArrayList;
import java.util.List;

/**
 * Evaluates multi-key operations (batches, scripts, Redis commands, COPY and RENAME) on one slot, each atomically and
 * at one timestamp. An evaluation needs only the operation's own rows and script engine, so it can also run outside the
 * event loop.
 */
final class Groups {
    /** An operation may produce this multiple of its size limit, counting values that it overwrites again. */
    private static final int MADE_MAX = 4;

    private static final Reply REPLY_TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the values are longer than " + (Limits.OPERATION_BYTES_MAX >> 20)
                    + " MiB together; nothing was written. Read fewer at a time");

    private static final Reply TOO_LARGE = Reply.error(
            ErrorCode.TOO_LARGE,
            "one operation writes up to " + Limits.OPERATION_KEYS_MAX + " keys and " + (Limits.OPERATION_BYTES_MAX >> 20)
                    + " MiB; nothing was written. Split it");

    /**
     * The result of evaluating an operation.
     *
     * @param rows the operation's writes; they are discarded if the reply is not OK
     */
    record Decision(OperationRows rows, Reply reply) {
        boolean isRefused() {
            return !reply.isOk();
        }
    }

    private final OperationRows group;
    private final Scripts scripts;
    private final ScriptBudget effort;

    private Groups(OperationRows group, Scripts scripts, ScriptBudget effort) {
        this.group = group;
        this.scripts = scripts;
        this.effort = effort;
    }

    static boolean isGroup(Request request) {
        return switch (request.verb()) {
            case BATCH, CALL, EVAL, COPY, RENAME -> true;
            default -> false;
        };
    }

    /** Throws {@link StoppedException} if the budget ran out before the evaluation finished. */
    static Decision decide(Request request, OperationRows group, Scripts scripts, ScriptBudget effort) {
        Groups decides = new Groups(group, scripts, new WithinBounds(group, effort));
        try {
            Reply reply =
                    request.verb() == Verb.BATCH ? decides.batch(request) : decides.run(request);
            group.loadReplacedRows();
            return new Decision(group, reply);
        } catch (StoppedException e) {
            if (isTooLarge(group)) {
                return new Decision(group, TOO_LARGE);
            }
            throw e;
        }
    }

    /** Stops a script as soon as it has written too much, so that it cannot exhaust the memory. */
    private record WithinBounds(OperationRows group, ScriptBudget effort) implements ScriptBudget {
        @Override
        public boolean isExhausted() {
            return effort.isExhausted();
        }

        @Override
        public void onCommand(long bytes) {
            effort.onCommand(bytes);
            // Check here, because the engine polls the budget only every few thousand steps, in
            // which a script can write gigabytes.
            if (isTooLarge(group)) {
                throw new StoppedException();
            }
        }
    }

    private Reply run(Request request) {
        Reply reply = switch (request.verb()) {
            case CALL -> scripts.call(request, group);
            case EVAL -> scripts.run(request, group, effort);
            default -> VerbExecutor.execute(request, group);
        };
        return isTooLarge(group) ? TOO_LARGE : reply;
    }

    private Reply batch(Request request) {
        List<Item> items = new ArrayList<>(request.parts().size());
        boolean each = request.has(Option.EACH);
        long replied = 0;
        for (Request part : request.parts()) {
            Version since = WatchPosition.of(part);
            if (since != null) {
                if (!group.isUnchanged(part.key(), since)) {
                    return refused(Reply.conflict(), items);
                }
                items.add(new Item(Reply.ok().line()));
                continue;
            }
            Reply reply = run(part);
            byte[] block = reply.block();
            replied += block == null ? 0 : block.length;
            if (replied > Limits.OPERATION_BYTES_MAX) {
                return REPLY_TOO_LONG;
            }
            String commandError = part.verb() == Verb.CALL ? RespValue.errorIn(block) : null;
            if (!each && commandError != null) {
                return refused(Reply.error(ErrorCode.COMMAND_FAILED, commandError), items);
            }
            if (!each && VerbExecutor.hasFailed(part, reply)) {
                return refused(reply, items);
            }
            items.add(new Item(reply.line()));
            if (isTooLarge(group)) {
                return TOO_LARGE;
            }
        }
        return Reply.ok().withItems(items);
    }

    /** Adds the position of the failed request to the reply, starting at 1. */
    private static Reply refused(Reply reply, List<Item> before) {
        return reply.with("at", before.size() + 1L);
    }

    private static boolean isTooLarge(OperationRows group) {
        long most = Math.max(Limits.OPERATION_BYTES_MAX, 2L * group.valueBytesMax());
        return group.count() > Limits.OPERATION_KEYS_MAX
                || group.bytes() > most
                || group.bytesProduced() > MADE_MAX * most;
    }
}
