package io.ringkv.redis.clients;

import io.ringkv.model.actor.ClientInfo;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The clients that {@code CLIENT LIST}, {@code CLIENT KILL} or {@code CLIENT UNBLOCK} selects. */
public final class ClientFilter {
    private ClientFilter() {}

    /** @param caller the id of the client that sent the command */
    public static Predicate<ClientInfo> parse(Args args, long caller) throws RespException {
        return switch (args.name()) {
            case "client|list" -> ofList(args);
            case "client|kill" ->
                args.count() == 3
                        ? client -> client.address().equals(args.text(2))
                        : ofKill(args, caller);
            case "client|unblock" -> ofUnblock(args);
            default -> throw new IllegalArgumentException(args.command() + " selects no clients");
        };
    }

    private static Predicate<ClientInfo> ofList(Args args) throws RespException {
        if (args.count() == 4 && args.is(2, "type", 1)) {
            return ofType(args, 3);
        }
        if (args.count() > 2 && !args.is(2, "id", 1)) {
            throw RespException.syntax();
        }
        Set<Long> ids = new TreeSet<>();
        for (int i = 3; i < args.count(); i++) {
            ids.add(args.integer(i, Long.MIN_VALUE, Long.MAX_VALUE, "Invalid client ID"));
        }
        return client -> ids.isEmpty() || ids.contains(client.id());
    }

    private static Predicate<ClientInfo> ofType(Args args, int i) throws RespException {
        return switch (args.option(i)) {
            case "normal" -> client -> !client.isSubscriber() && !client.isReplica();
            case "pubsub" -> ClientInfo::isSubscriber;
            case "replica", "slave" -> ClientInfo::isReplica;
            case "master" -> client -> false;
            default -> throw new RespException("ERR Unknown client type '" + args.text(i) + "'");
        };
    }

    /** As in Redis, the last of several filters with the same name counts. */
    private static Predicate<ClientInfo> ofKill(Args args, long caller) throws RespException {
        if (args.count() % 2 != 0) {
            throw RespException.syntax();
        }
        Map<String, Predicate<ClientInfo>> filters = new TreeMap<>();
        filters.put("skipme", client -> client.id() != caller);
        for (int i = 2; i < args.count(); i += 2) {
            filters.put(args.option(i), ofKillOption(args, i, caller));
        }
        return client -> filters.values().stream().allMatch(filter -> filter.test(client));
    }

    private static Predicate<ClientInfo> ofKillOption(Args args, int i, long caller)
            throws RespException {
        String value = args.text(i + 1);
        return switch (args.option(i)) {
            case "id" ->
                hasId(args.integer(i + 1, 1, Long.MAX_VALUE, "client-id should be greater than 0"));
            case "type" -> ofType(args, i + 1);
            case "addr" -> client -> client.address().equals(value);
            case "maxage" -> {
                args.integer(i + 1);
                long seconds =
                        args.integer(i + 1, 1, Long.MAX_VALUE, "maxage should be greater than 0");
                yield client -> client.ageSeconds() >= seconds;
            }
            case "laddr" -> client -> client.localAddress().equals(value);
            case "user" ->
                client -> client.user() != null && client.user().name().equals(value);
            case "skipme" -> {
                if (!args.is(i + 1, "yes", 0) && !args.is(i + 1, "no", 0)) {
                    throw RespException.syntax();
                }
                yield args.is(i + 1, "yes", 0) ? hasId(caller).negate() : client -> true;
            }
            default -> throw RespException.syntax();
        };
    }

    private static Predicate<ClientInfo> ofUnblock(Args args) throws RespException {
        if (args.count() > 4) {
            throw RespException.syntax();
        }
        if (args.count() == 4 && !args.is(3, "timeout", 0) && !args.is(3, "error", 0)) {
            throw new RespException("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        }
        return hasId(args.integer(2));
    }

    private static Predicate<ClientInfo> hasId(long id) {
        return client -> client.id() == id;
    }
}
