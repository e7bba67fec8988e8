package io.ringkv.redis;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/** Rejects the typed lines that would silently run outside a transaction, because a verb has the name of a Redis command. */
public final class TypedTransactions {
    /** Whether the verb {@code WATCH} was sent since the last transaction or {@code CALL WATCH}. */
    private boolean sentWatchVerb;

    /** Checks a request that is not a {@code CALL}. */
    public void checkVerb(Request request, boolean inTransaction) throws RespException {
        if (inTransaction && request.verb().side() == Verb.Side.STORAGE) {
            throw new RespException(
                    "ERR " + request.verb()
                            + " is a verb of the text protocol, which MULTI cannot queue;"
                            + " nothing was applied. Write CALL before a Redis command of that name, as in CALL GET key");
        }
        sentWatchVerb |= request.verb() == Verb.WATCH;
    }

    /**
     * Checks a Redis command.
     *
     * @param command null if it is unknown
     * @param leavesDatabase whether a transaction is open, and the command's {@code --db} is not its database
     */
    public void checkCommand(
            @Nullable Command command, boolean inTransaction, boolean leavesDatabase)
            throws RespException {
        String name = command == null ? "" : command.name();
        if (leavesDatabase) {
            throw new RespException(
                    "ERR a transaction is about one database; SELECT it before MULTI");
        }
        // MULTI itself succeeds. Otherwise the commands that were piped after it would run one by
        // one.
        if (inTransaction && sentWatchVerb && !name.equals("discard")) {
            sentWatchVerb = false;
            throw new RespException(
                    "ERR the verb WATCH does not guard a transaction; DISCARD this one, and write CALL WATCH key");
        }
        sentWatchVerb &= !name.equals("watch") && !name.equals("discard");
    }
}
