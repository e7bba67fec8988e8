package io.ringkv.protocol.access;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/** Judges requests of KVP as the command of Redis that does the same. */
final class VerbRights {
    private VerbRights() {}

    /** Whether a connection may send the verb before it has logged in. */
    static boolean needNoLogin(Verb verb) {
        return switch (verb) {
            case HELLO, AUTH, HELP, QUIT, STATUS -> true;
            default -> false;
        };
    }

    static @Nullable Denial denial(User user, Request request) {
        for (Request part : request.parts()) {
            Denial denial = denial(user, part);
            if (denial != null) {
                return denial;
            }
        }
        String command = command(request);
        if (command == null) {
            return null;
        }
        if (request.verb() == Verb.DELETE_ALL) {
            return user.denialOfDeletes(AclTable.get(command), prefix(request));
        }
        boolean alsoReads = request.has(Option.GET);
        boolean hasKeys = request.verb().isData() || request.verb() == Verb.EXPLAIN;
        List<byte[]> keys = hasKeys ? request.arguments() : List.of();
        Denial denial = user.denial(AclTable.get(command), keys, alsoReads);
        boolean showsValues = request.verb() == Verb.FOLLOW
                || request.verb() == Verb.SCAN && request.has(Option.VALUES);
        return denial == null && showsValues
                ? user.denialOfValues(AclTable.get("get"), prefix(request))
                : denial;
    }

    /** Returns what all keys of the request begin with, as far as it says so. */
    private static byte[] prefix(Request request) {
        List<byte[]> given = request.arguments();
        return given.size() == 1 && !request.has(Option.RANGE) ? given.get(0) : new byte[0];
    }

    /**
     * Returns the name of the command; null for what everybody may do who has logged in. There is no default case, so a new
     * verb does not compile until its permission is decided.
     */
    private static @Nullable String command(Request request) {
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
            case COUNT -> request.has(Option.SAMPLE) ? "randomkey" : "dbsize";
            case BACKUP -> "backup";
            case FOLLOW -> "follow";
            case DELETE_ALL -> "flushall";
            case SLOWLOG -> "slowlog|get";
            case LOG_LEVEL -> "log_level";
            case LIST_USERS -> "acl|list";
            case SET_USER -> "acl|setuser";
            case DELETE_USER -> "acl|deluser";
            case HELLO, AUTH, PING, HELP, INFO, QUIT, STATUS, STATS -> null;
            case GET_NODES_FOR_KEY, LIST_NODES, GET_VIEW, SUBSCRIBE_VIEW -> null;
            case SAFE_TO_STOP, LIST_COORDINATORS -> null;
            // Each part is judged.
            case BATCH -> null;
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
                    GOSSIP -> null;
        };
    }
}
