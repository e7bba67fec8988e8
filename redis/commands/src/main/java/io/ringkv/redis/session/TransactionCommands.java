package io.ringkv.redis.session;

import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.NOT_QUEUED;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.STATEFUL;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;

import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.wire.RespException;

import java.util.List;

/** {@code MULTI}, {@code EXEC} and their companions. */
public final class TransactionCommands {
    public static final List<Command> ALL = CommandGroup.TRANSACTIONS.of(
            control("MULTI", 1, TransactionCommands::multi)
                    .flags(FAST, NOT_QUEUED)
                    .summary("Starts a transaction."),
            control("EXEC", 1, call -> call.transaction().execute(call))
                    .flags(NOT_QUEUED)
                    .summary("Executes the queued commands atomically."),
            control("DISCARD", 1, TransactionCommands::discard)
                    .flags(FAST, NOT_QUEUED)
                    .summary("Discards a transaction."),
            control("WATCH key...", -2, call -> call.transaction().watch(call))
                    .keys(1, METADATA)
                    .flags(FAST, NOT_QUEUED)
                    .summary("Makes the next EXEC fail if one of the keys changes."),
            control("UNWATCH", 1, TransactionCommands::unwatch)
                    .flags(FAST)
                    .summary("Forgets the watched keys."));

    private TransactionCommands() {}

    private static Declaration control(String syntax, int arity, SessionHandler function) {
        return SessionHandler.session(syntax, arity, function)
                .flags(NOSCRIPT, LOADING, STALE, STATEFUL);
    }

    private static void multi(Call call) throws RespException {
        call.transaction().begin();
        call.ok();
    }

    private static void discard(Call call) throws RespException {
        if (!call.transaction().isOpen()) {
            throw new RespException("ERR DISCARD without MULTI");
        }
        unwatch(call);
    }

    private static void unwatch(Call call) {
        call.transaction().discard();
        call.ok();
    }
}
