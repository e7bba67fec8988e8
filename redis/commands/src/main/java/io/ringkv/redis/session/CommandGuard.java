package io.ringkv.redis.session;

import io.ringkv.model.access.Denial;
import io.ringkv.model.access.Login;
import io.ringkv.model.actor.BusyScript;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandPermissions;
import io.ringkv.redis.command.Flag;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Decides whether a connection may run a command: by its user's permissions, and by the mode that it is in. */
final class CommandGuard {
    private static final List<String> WHILE_SUBSCRIBED = List.of("ping", "quit", "reset");

    private static final List<String> WHILE_BUSY = List.of(
            "auth",
            "hello",
            "quit",
            "reset",
            "multi",
            "discard",
            "unwatch",
            "script|kill",
            "function|kill",
            "function|stats");

    private CommandGuard() {}

    /** Returns the error for a command in a database in which a script has run for too long; otherwise null. */
    static @Nullable String refusalWhileBusy(Args args, ClientState client) {
        BusyScript script = client.busyScript();
        return script == null || WHILE_BUSY.contains(args.name()) ? null : script.error();
    }

    /** Returns the error, or null if the command is allowed. */
    static @Nullable String refusal(Args args, Session session) {
        String denied = session.login().isUnrestricted() ? null : denied(args, session);
        if (denied != null) {
            return denied;
        }
        Command command = args.command();
        if (session.transaction().isOpen() && command.has(Flag.NO_MULTI)) {
            return "ERR Command not allowed inside a transaction";
        }
        if (session.client().subscriptions().monitors() && command.has(Flag.SECRET)) {
            return "ERR a monitor cannot log in as another user; send RESET first";
        }
        boolean changesSubscriptions = command.has(Flag.PUBSUB) && command.has(Flag.STATEFUL);
        if (session.client().isInSubscribedMode()
                && !changesSubscriptions
                && !WHILE_SUBSCRIBED.contains(args.name())) {
            return "ERR Can't execute '" + args.name()
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context";
        }
        return null;
    }

    private static @Nullable String denied(Args args, Session session) {
        Login login = session.login();
        ClientState client = session.client();
        if (!login.catalog().isKnown() && !args.name().equals("quit")) {
            return "LOADING " + Login.USERS_UNKNOWN;
        }
        if (!login.isAuthenticated()) {
            return args.command().has(Flag.NO_AUTH)
                    ? null
                    : login.loginError("NOAUTH Authentication required.");
        }
        if (login.waitsForLoad() && !args.command().has(Flag.LOADING) && !client.usesSentinel()) {
            return "LOADING " + Login.LOADING;
        }
        // Every user must be able to find a node.
        Denial denial = client.usesSentinel()
                ? null
                : CommandPermissions.denial(
                        login.user(),
                        args,
                        session.transaction().databaseOfNext(client.database()));
        if (denial == null) {
            return null;
        }
        client.logDenial(denial, login, session.transaction().isOpen());
        return switch (denial.kind()) {
            case COMMAND ->
                "NOPERM this user has no permissions to run the '" + args.name() + "' command";
            case KEY ->
                "NOPERM this user has no permissions to access one of the keys used as arguments";
            case CHANNEL ->
                "NOPERM this user has no permissions to access one of the channels used as arguments";
            case DATABASE -> "NOPERM No permissions to access database " + denial.name();
        };
    }
}
