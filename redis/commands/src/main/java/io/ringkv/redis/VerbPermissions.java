package io.ringkv.redis;

import io.ringkv.model.access.AclCommand;
import io.ringkv.model.access.Databases;
import io.ringkv.model.access.Denial;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.PermissionSet;
import io.ringkv.model.access.User;
import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.model.library.LibraryChange;
import io.ringkv.model.request.SyncHandshake;
import io.ringkv.model.request.SyncOption;
import io.ringkv.model.settings.BackupSchedule;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandPermissions;
import io.ringkv.redis.command.KeySpec;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.server.AdminPermissions;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Authorizes requests of the text protocol. A verb needs the permissions of the Redis command that does the same. */
public final class VerbPermissions {
    private VerbPermissions() {}

    /** Returns the error for a request that the connection may not send; null if it is allowed. */
    public static @Nullable Reply refusal(Login login, Request request) {
        return refusal(login, request, denial -> {});
    }

    /** @param onDenial is told if the user's rules are the reason */
    static @Nullable Reply refusal(Login login, Request request, Consumer<Denial> onDenial) {
        if (login.isUnrestricted() || Login.needsNoLogin(request.verb())) {
            return null;
        }
        if (!login.isAuthenticated()) {
            return login.unauthenticatedError(request);
        }
        if (login.waitsForLoad()
                && request.verb().side() == Verb.Side.STORAGE
                && request.verb() != Verb.STATS) {
            return Reply.error(ErrorCode.STARTING, Login.LOADING);
        }
        Denial ofSelect = selectDenial(login.user(), request);
        Denial denial =
                ofSelect == null ? denial(login.user(), request, request.database()) : ofSelect;
        if (denial != null) {
            onDenial.accept(denial);
        }
        return error(login.user(), denial);
    }

    /** Returns the error for a Redis command whose {@code --db} the connection may not use; null if it may. */
    static @Nullable Reply selectRefusal(Login login, Request call) {
        return login.isUnrestricted()
                ? null
                : error(login.user(), selectDenial(login.user(), call));
    }

    /** Naming a database other than 0 is the same as SELECT. */
    private static @Nullable Denial selectDenial(User user, Request request) {
        int database = request.database();
        if (database == 0) {
            return null;
        }
        return user.denial(permissions -> {
            if (!permissions.maySelect(acl("select"), database)) {
                return Denial.ofCommand("select");
            }
            // Otherwise the check of the request itself covers the database.
            return user.selectors().isEmpty() ? null : permissions.denialOf(Databases.of(database));
        });
    }

    private static @Nullable Reply error(User denied, @Nullable Denial denial) {
        if (denial == null) {
            return null;
        }
        String user = denied.name();
        String problem = switch (denial.kind()) {
            case COMMAND -> "user " + user + " lacks the permission +" + denial.name();
            case KEY ->
                "no key pattern of user " + user
                        + " allows this access to the key, or to every key of the prefix";
            case CHANNEL -> "no channel pattern of user " + user + " allows this channel";
            case DATABASE -> "user " + user + " may not access database " + denial.name();
        };
        String rule = switch (denial.kind()) {
            case COMMAND -> "+" + denial.name();
            case KEY -> "~PATTERN";
            case CHANNEL -> "&PATTERN";
            case DATABASE ->
                denied.root()
                        .databases()
                        .and(Databases.of(Integer.parseInt(denial.name())))
                        .rule();
        };
        return Reply.error(
                ErrorCode.NOT_AUTHORIZED,
                problem + "; nothing was applied. An administrator can grant it with SET_USER "
                        + user + " " + rule);
    }

    private static @Nullable Denial denial(User user, Request request, int database) {
        if (request.verb() == Verb.CALL) {
            return request.invocation() instanceof Args args
                    ? CommandPermissions.denial(user, args, database)
                    : Denial.ofCommand("@all");
        }
        // Nodes use this form among themselves. It names slots and feeds, whatever their database.
        if (request.verb() == Verb.FOLLOW && request.has(Option.FORWARDED)) {
            return Denial.ofCommand("@all");
        }
        int selected = database;
        for (Request part : request.parts()) {
            selected = part.invocation() instanceof Args args
                    ? args.databaseAfter(selected)
                    : selected;
            Denial denial = denial(user, part, selected);
            if (denial != null) {
                return denial;
            }
        }
        return user.denial(permissions -> verbDenial(permissions, request, database));
    }

    private static @Nullable Denial verbDenial(
            PermissionSet permissions, Request request, int database) {
        for (String related : relatedCommands(request)) {
            if (permissions.isDenied(acl(related))) {
                return Denial.ofCommand(related);
            }
        }
        String name = permission(request);
        if (name == null) {
            return null;
        }
        if (request.verb() == Verb.SET_CONFIG && Settings.concernsBackups(request)) {
            Denial ofBackups = AdminPermissions.backupDenial(permissions);
            if (ofBackups != null) {
                return ofBackups;
            }
        }
        if (!permissions.may(acl(name))) {
            return Denial.ofCommand(name);
        }
        Denial ofDatabase = permissions.denialOf(databases(request, database));
        return ofDatabase == null
                ? accessDenial(permissions, request, RedisCommands.TABLE.named(name))
                : ofDatabase;
    }

    private static AclCommand acl(String name) {
        Command command = RedisCommands.TABLE.named(name);
        return command == null ? AdminPermissions.named(name) : command.acl();
    }

    private static Databases databases(Request request, int selected) {
        Verb verb = request.verb();
        if (verb == Verb.BACKUP || request.has(Option.ALL_DATABASES)) {
            return Databases.ALL;
        }
        return verb.supports(Option.DB) ? Databases.of(selected) : Databases.NONE;
    }

    /** @param command the equivalent of the verb; null if Redis has none */
    private static @Nullable Denial accessDenial(
            PermissionSet permissions, Request request, @Nullable Command command) {
        if (command != null && (request.verb().isData() || request.verb() == Verb.EXPLAIN)) {
            return keyDenial(permissions, request, command);
        }
        if (request.verb() == Verb.DELETE_ALL) {
            return permissions.mayUsePrefix(prefix(request), false, true)
                    ? null
                    : Denial.ofKey(prefix(request));
        }
        if (request.verb() == Verb.BACKUP && !BackupSchedule.isControlledBy(request)) {
            return permissions.mayUsePrefix(new byte[0], true, false)
                    ? null
                    : Denial.ofKey(new byte[0]);
        }
        boolean showsValues = request.verb() == Verb.FOLLOW
                || request.verb() == Verb.SCAN && request.has(Option.VALUES);
        return showsValues ? readDenial(permissions, prefix(request)) : null;
    }

    private static @Nullable Denial keyDenial(
            PermissionSet permissions, Request request, Command command) {
        List<KeySpec> specs = command.keySpecs();
        List<byte[]> keys = request.arguments();
        for (int i = 0; i < keys.size(); i++) {
            KeySpec.Access access = specs.get(Math.min(i, specs.size() - 1)).access();
            if (!permissions.mayUse(
                    keys.get(i), access.reads() || request.has(Option.GET), access.writes())) {
                return Denial.ofKey(keys.get(i), i);
            }
        }
        return null;
    }

    /** Returns why the user may not read every value with this prefix, or null. */
    private static @Nullable Denial readDenial(PermissionSet permissions, byte[] prefix) {
        if (!permissions.may(acl("get"))) {
            return Denial.ofCommand("get");
        }
        return permissions.mayUsePrefix(prefix, true, false) ? null : Denial.ofKey(prefix);
    }

    /** Returns the prefix that the request is limited to; empty if it may cover any key. */
    private static byte[] prefix(Request request) {
        List<byte[]> given = request.arguments();
        return given.size() == 1 && !request.has(Option.RANGE) ? given.get(0) : new byte[0];
    }

    private static String subcommand(Request request, String otherwise, String... others) {
        String given =
                request.argumentCount() == 0 ? "" : request.argument(0).toUpperCase(Locale.ROOT);
        return Stream.of(others).filter(given::equalsIgnoreCase).findFirst().orElse(otherwise);
    }

    private static String backupCommand(Request request) {
        SyncHandshake handshake = SyncHandshake.of(request);
        return handshake == null ? "backup" : handshake.has(SyncOption.PSYNC) ? "psync" : "sync";
    }

    private static String scriptCommand(Request request) {
        try {
            ScriptCall call = ScriptCall.of(request);
            // A call that brings its own library runs arbitrary code.
            return call.function() != null && call.script().length == 0
                    ? "fcall"
                    : call.digest() ? "evalsha" : "eval";
        } catch (IllegalArgumentException malformed) {
            // The node refuses it with a better message.
            return "eval";
        }
    }

    /** Returns further commands that do what the request does. The user need not have them, but no rule may deny them. */
    private static List<String> relatedCommands(Request request) {
        return switch (request.verb()) {
            case BATCH -> List.of("multi", "exec");
            case INCR -> VerbCommands.addsFraction(request) ? List.of("incrbyfloat") : List.of();
            case DELETE_ALL -> prefix(request).length == 0 ? List.of("flushdb") : List.of();
            case LIBRARIES ->
                LibraryChange.is(request, "LOAD") && request.argument(1).equalsIgnoreCase("FLUSH")
                        ? List.of("function|flush")
                        : List.of();
            default -> List.of();
        };
    }

    /**
     * Returns the command whose permission the verb needs; null if every authenticated user may send the verb. There is no
     * default case, so a new verb does not compile until its permission is decided.
     */
    private static @Nullable String permission(Request request) {
        return switch (request.verb()) {
            case PUT -> "set";
            case GET, MGET -> "get";
            case DELETE, MDELETE -> request.has(Option.GET) ? "getdel" : "del";
            case EXPIRE -> request.has(Option.GET) ? "getex" : "expire";
            case EXPLAIN -> "exists";
            case PERSIST -> request.has(Option.GET) ? "getex" : "persist";
            case APPEND -> request.has(Option.AT) ? "setrange" : "append";
            case INFO ->
                switch (subcommand(request, "", Settings.SECTION, LiveCopy.SECTION)) {
                    case Settings.SECTION -> "config|get";
                    // The reason why a copy has stopped may name any key.
                    case LiveCopy.SECTION -> "backup";
                    default -> "info";
                };
            case STATS, HISTORY -> "info";
            case PING, EXISTS, TOUCH, COPY, RENAME, WATCH, SCAN ->
                request.verb().name().toLowerCase(Locale.ROOT);
            case INCR -> request.has(Option.BY) ? "incrby" : "incr";
            case EVAL -> scriptCommand(request) + (request.has(Option.READ_ONLY) ? "_ro" : "");
            case SCRIPT ->
                "script|" + subcommand(request, "load", "exists", "show", "flush", "kill");
            case LIBRARIES ->
                "function|" + subcommand(request, "restore", "dump", "delete", "load");
            case COUNT -> request.has(Option.SAMPLE) ? "randomkey" : "dbsize";
            case BACKUP -> backupCommand(request);
            case FOLLOW -> "follow";
            case DELETE_ALL -> "flushall";
            // Traced requests are events, so they reveal keys like the slow log.
            case EVENTS, HOT_KEYS -> "slowlog|get";
            case SLOWLOG -> "slowlog|" + subcommand(request, "get", "reset");
            case WAIT_SYNC -> request.has(Option.NO_SYNC) ? "wait" : "waitaof";
            case SET_CONFIG -> "config|set";
            case LOG_LEVEL -> "log_level";
            case LIST_USERS -> "acl|list";
            case SET_USER -> "acl|setuser";
            case DELETE_USER -> "acl|deluser";
            case HELLO, AUTH, HELP, QUIT, STATUS -> null;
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
                    SYNC_GROUP,
                    GOSSIP,
                    FORWARD,
                    MESSAGES,
                    CANCEL_WAIT,
                    REPLY_CACHE,
                    TRACK,
                    CLIENTS,
                    INDEXES,
                    SEARCH,
                    TRANSACTION -> null;
            // This needs the cluster secret too, which the transport checks.
            case RUN_AS -> null;
        };
    }
}
