package io.ringkv.redis;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.AclCommand;
import io.ringkv.protocol.access.Denial;
import io.ringkv.protocol.access.LibraryChange;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.User;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.KeySpec;
import io.ringkv.redis.server.AdminPermissions;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Authorizes requests of the text protocol. A verb needs the permissions of the Redis command that does the same. */
public final class VerbPermissions {
    private VerbPermissions() {}

    /** Returns the error for a request that the connection may not send; null if it is allowed. */
    public static @Nullable Reply refusal(Login login, Request request) {
        if (login.isUnrestricted() || Login.needsNoLogin(request.verb())) {
            return null;
        }
        if (!login.isAuthenticated()) {
            return login.unauthenticatedError(request);
        }
        Denial denial = denial(login.user(), request);
        if (denial == null) {
            return null;
        }
        String user = login.user().name();
        String rule = "+" + denial.command().name();
        return Reply.error(
                ErrorCode.NOT_AUTHORIZED,
                denial.key() == null
                        ? "user " + user + " lacks the permission " + rule
                                + "; nothing was applied. An administrator can grant it with SET_USER "
                                + user + " " + rule
                        : "no key pattern of user " + user
                                + " allows this access to the key, or to every key of the prefix; nothing was"
                                + " applied. An administrator can add one with SET_USER " + user
                                + " ~PATTERN");
    }

    private static @Nullable Denial denial(User user, Request request) {
        if (request.verb() == Verb.CALL) {
            return request.invocation() instanceof Args args
                    ? args.denial(user)
                    : new Denial(new AclCommand("@all", List.of(), false), null);
        }
        for (Request part : request.parts()) {
            Denial denial = denial(user, part);
            if (denial != null) {
                return denial;
            }
        }
        String name = permission(request);
        if (name == null) {
            return null;
        }
        Command command = RedisCommands.TABLE.named(name);
        AclCommand acl = command == null ? AdminPermissions.named(name) : command.acl();
        if (!user.may(acl)) {
            return new Denial(acl, null);
        }
        if (command != null && (request.verb().isData() || request.verb() == Verb.EXPLAIN)) {
            return keyDenial(user, request, command);
        }
        if (request.verb() == Verb.DELETE_ALL) {
            return user.mayUsePrefix(prefix(request), false, true)
                    ? null
                    : new Denial(acl, prefix(request));
        }
        boolean showsValues = request.verb() == Verb.FOLLOW
                || request.verb() == Verb.SCAN && request.has(Option.VALUES);
        return showsValues ? readDenial(user, prefix(request)) : null;
    }

    private static @Nullable Denial keyDenial(User user, Request request, Command command) {
        List<KeySpec> specs = command.keySpecs();
        List<byte[]> keys = request.arguments();
        for (int i = 0; i < keys.size(); i++) {
            KeySpec.Access access = specs.get(Math.min(i, specs.size() - 1)).access();
            if (!user.mayUse(
                    keys.get(i), access.reads() || request.has(Option.GET), access.writes())) {
                return new Denial(command.acl(), keys.get(i));
            }
        }
        return null;
    }

    /** Returns why the user may not read every value with this prefix, or null. */
    private static @Nullable Denial readDenial(User user, byte[] prefix) {
        AclCommand get =
                Objects.requireNonNull(RedisCommands.TABLE.named("get")).acl();
        if (!user.may(get)) {
            return new Denial(get, null);
        }
        return user.mayUsePrefix(prefix, true, false) ? null : new Denial(get, prefix);
    }

    /** Returns the prefix that the request is limited to; empty if it may cover any key. */
    private static byte[] prefix(Request request) {
        List<byte[]> given = request.arguments();
        return given.size() == 1 && !request.has(Option.RANGE) ? given.get(0) : new byte[0];
    }

    /**
     * Returns the command whose permission the verb needs; null if every authenticated user may send the verb. There is no default case, so a new
     * verb does not compile until its permission is decided.
     */
    private static @Nullable String permission(Request request) {
        return switch (request.verb()) {
            case PUT -> "set";
            case GET, MGET -> "get";
            case DELETE, MDELETE -> request.has(Option.GET) ? "getdel" : "del";
            case EXPIRE -> request.has(Option.GET) ? "getex" : "expire";
            case EXPLAIN -> "exists";
            case PERSIST -> request.has(Option.GET) ? "getex" : "persist";
            case EXISTS, TOUCH, APPEND, COPY, RENAME, WATCH, SCAN ->
                request.verb().name().toLowerCase(Locale.ROOT);
            case INCR -> request.has(Option.BY) ? "incrby" : "incr";
            case EVAL -> request.has(Option.READ_ONLY) ? "eval_ro" : "eval";
            case SCRIPT -> "script|load";
            case LIBRARIES ->
                !request.changes()
                        ? "function|dump"
                        : LibraryChange.is(request, "DELETE")
                                ? "function|delete"
                                : "function|restore";
            case COUNT -> request.has(Option.SAMPLE) ? "randomkey" : "dbsize";
            case BACKUP -> "backup";
            case FOLLOW -> "follow";
            case DELETE_ALL -> "flushall";
            // Traced requests are events, so all three reveal keys.
            case SLOWLOG, EVENTS, HOT_KEYS -> "slowlog|get";
            case SET_CONFIG -> "config|set";
            case LOG_LEVEL -> "log_level";
            case LIST_USERS -> "acl|list";
            case SET_USER -> "acl|setuser";
            case DELETE_USER -> "acl|deluser";
            case HELLO, AUTH, PING, HELP, INFO, QUIT, STATUS, STATS, HISTORY -> null;
            case GET_NODES_FOR_KEY, LIST_NODES, GET_VIEW, SUBSCRIBE_VIEW -> null;
            case SAFE_TO_STOP, LIST_COORDINATORS -> null;
            // Each part, or the command, is checked instead.
            case BATCH, CALL -> null;
            case ACKNOWLEDGE_LOSS,
                    ACCEPT_LOSS,
                    SET_REPLICAS,
                    RAISE_EPOCH,
                    DRAIN,
                    REMOVE_NODE,
                    REBALANCE,
                    ADD_COORDINATOR,
                    REMOVE_COORDINATOR,
                    REPAIR ->
                request.changes() ? request.verb().name().toLowerCase(Locale.ROOT) : null;
            // These need the cluster secret, which the cores check.
            case REGISTER_NODE,
                    HEARTBEAT,
                    PROBE,
                    ACTIVE,
                    HAND_OVER,
                    PROMOTE,
                    SLOT_SIZES,
                    RELEASE,
                    UNREGISTER_NODE,
                    GET_USERS,
                    REPLICATE,
                    CONFIRM,
                    TAKE_OVER,
                    DIGEST,
                    FETCH_SLOT,
                    SYNC_SLOT,
                    GOSSIP,
                    FORWARD,
                    MESSAGES,
                    CANCEL_WAIT,
                    TRACK,
                    CLIENTS,
                    TRANSACTION -> null;
            // This needs the cluster secret too, which the transport checks.
            case RUN_AS -> null;
        };
    }
}
