package io.ringkv.redis;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.session.Transaction;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Rejects text protocol requests that would silently run outside a transaction, and the options that a command would
 * ignore.
 */
public final class TextTransactionGuard {
    private static final String WATCH_VERB =
            "ERR an earlier WATCH verb could not guard this transaction; DISCARD it, and write CALL WATCH key";
    private static final String OTHER_DATABASE =
            "ERR --db cannot change the database within a transaction; use SELECT";
    private static final String MISPLACED_OPTION =
            "ERR --level, --timeout and --request-id apply to a whole transaction; DISCARD this one, and give them to EXEC";

    /** The options of a {@code CALL} that apply to each request that its command becomes. */
    private static final List<Option> INHERITED =
            List.of(Option.LEVEL, Option.TIMEOUT, Option.TRACE, Option.REQUEST_ID, Option.SETTLED);

    /**
     * The error for the first command of the next transaction. {@code MULTI} itself succeeds, because otherwise the
     * commands that were pipelined after it would run one by one.
     */
    private @Nullable String deferredError;

    /** Returns a request of a command with the options of the command's line. */
    public static Request inheritOptions(Request line, Request request) {
        if (line.optionCount() == 0) {
            return request;
        }
        Request.Builder inheriting = request.toBuilder();
        for (Option option : INHERITED) {
            String value = line.option(option);
            if (value != null && request.verb().supports(option)) {
                inheriting.option(option, value);
            }
        }
        return inheriting.build();
    }

    /**
     * Returns the Redis command that the session must run for a verb: any verb on keys within a transaction, and a WATCH
     * before one. Returns null if the verb has nothing to do with a transaction.
     *
     * @param transaction null if the connection has no session yet
     */
    public @Nullable Request commandFor(
            Request verb, @Nullable Transaction transaction, int database) throws RespException {
        if (transaction != null && transaction.isOpen()) {
            return verb.verb().side() == Verb.Side.STORAGE ? VerbCommands.asCall(verb) : null;
        }
        if (verb.verb() != Verb.WATCH) {
            return null;
        }
        // Programs send this verb for BATCH, often with tags, and never end their watches.
        if (verb.tag() == null
                && verb.optionCount() == 0
                && (transaction == null || transaction.watchesFewKeysIn(database))) {
            return VerbCommands.asCall(verb);
        }
        deferredError = WATCH_VERB;
        return null;
    }

    /**
     * Checks a Redis command.
     *
     * @param command null if it is unknown
     * @param transaction null if the connection has no session yet
     * @param selected the database that the connection has selected
     */
    public void checkCommand(
            @Nullable Command command,
            Request line,
            @Nullable Transaction transaction,
            int selected)
            throws RespException {
        String name = command == null ? "" : command.name();
        boolean inTransaction = transaction != null && transaction.isOpen();
        int database = transaction == null || name.equals("exec")
                ? selected
                : transaction.databaseOfNext(selected);
        String error = deferredError;
        if (inTransaction || name.equals("watch") || name.equals("unwatch")) {
            deferredError = null;
        }
        if (inTransaction && !name.equals("discard")) {
            error = error == null ? optionError(name, line, database) : error;
            if (error != null) {
                throw new RespException(error);
            }
        } else if (name.equals("multi")) {
            deferredError = error == null ? optionError(name, line, database) : error;
        } else if (name.equals("select") && line.has(Option.DB)) {
            throw new RespException("ERR SELECT takes no --db; write SELECT n");
        } else if (line.has(Option.REQUEST_ID) && ignoresRequestId(command, line)) {
            throw new RespException(
                    "ERR " + command + " takes no --request-id; nothing was applied");
        }
    }

    private static boolean ignoresRequestId(@Nullable Command command, Request line)
            throws RespException {
        if (command == null) {
            return false;
        }
        List<byte[]> words = CallRequests.words(line);
        return command.name().startsWith("flush")
                || command.has(Flag.PUBSUB)
                || command.accepts(words.size()) && new Args(command, words).blocks();
    }

    /** Returns the error for an option that a line of a transaction would ignore; null if it has none. */
    private static @Nullable String optionError(String name, Request line, int database) {
        if (line.has(Option.DB) && line.database() != database) {
            return OTHER_DATABASE;
        }
        return !name.equals("exec") && INHERITED.stream().anyMatch(line::has)
                ? MISPLACED_OPTION
                : null;
    }
}
