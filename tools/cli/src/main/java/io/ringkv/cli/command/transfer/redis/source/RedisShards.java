package io.ringkv.cli.command.transfer.redis.source;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.Tls;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.view.Address;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The primaries of a Redis Cluster, or a single Redis. */
public final class RedisShards implements AutoCloseable {
    private static final Pattern OPEN_SLOT = Pattern.compile("\\[([0-9]+)-[<>]-");

    private static final Set<String> ENDED_STATES =
            Set.of("success", "completed", "failed", "cancelled", "canceled");

    private final RedisServer seed;
    private final Map<Address, RedisServer> primaries = new LinkedHashMap<>();
    private final RedisServer[] bySlot = new RedisServer[Slots.COUNT];

    /** @param tls null for none */
    public RedisShards(RedisAddress address, @Nullable Tls tls, Duration timeout) {
        seed = new RedisServer(address, tls, timeout);
        Arrays.fill(bySlot, seed);
        try {
            if (seed.isClusterNode()) {
                Window.await(seed.expect(RespValue.Type.ARRAY, "CLUSTER", "SLOTS"))
                        .elements()
                        .forEach(range -> add(range.elements(), tls, timeout));
            }
            requireConsistentSource();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    public boolean isCluster() {
        return !primaries.isEmpty();
    }

    /** @param range the first slot, the last slot, and the primary's host and port */
    private void add(List<RespValue> range, @Nullable Tls tls, Duration timeout) {
        if (range.size() < 3 || range.get(2).elements().size() < 2) {
            throw seed.unexpected("CLUSTER SLOTS");
        }
        long first = range.get(0).number();
        long last = range.get(1).number();
        String host = range.get(2).elements().get(0).text();
        long port = range.get(2).elements().get(1).number();
        if (first < 0 || first > last || last >= Slots.COUNT || port < 1 || port > 0xFFFF) {
            throw seed.unexpected("CLUSTER SLOTS");
        }
        RedisAddress given = seed.address();
        // A node that does not know its own host leaves it empty.
        RedisServer primary = primaries.computeIfAbsent(
                new Address(host.isEmpty() ? given.server().host() : host, (int) port),
                server -> new RedisServer(given.at(server, 0), tls, timeout));
        Arrays.fill(bySlot, (int) first, (int) last + 1, primary);
    }

    /**
     * Refuses a stale replica, and a cluster in which a slot is being migrated. Some keys of such a slot may be on a node
     * that has no slot yet, where no scan would find them. Each node reports only its own migrations.
     */
    void requireConsistentSource() {
        all().forEach(RedisServer::requireCurrentData);
        for (RedisServer primary : primaries.values()) {
            Matcher open = OPEN_SLOT.matcher(
                    Window.await(primary.expect(RespValue.Type.BULK, "CLUSTER", "NODES"))
                            .text());
            if (open.find()) {
                throw migrating(
                        primary, "slot " + open.group(1), ", or run redis-cli --cluster fix");
            }
            if (hasAtomicMigration(primary, "CLUSTER", "GETSLOTMIGRATIONS")
                    || hasAtomicMigration(primary, "CLUSTER", "MIGRATION", "STATUS", "ALL")) {
                throw migrating(primary, "slots", "");
            }
        }
    }

    /** Valkey 9 and Redis 8.4 each list these with a command of their own. Other servers reply with an error. */
    private static boolean hasAtomicMigration(RedisServer primary, Object... command) {
        for (RespValue migration :
                Window.await(primary.send(KeyCalls.words(command))).elements()) {
            List<String> fields =
                    migration.elements().stream().map(RespValue::text).toList();
            int state = fields.indexOf("state") + 1;
            if (state > 0 && state < fields.size() && !ENDED_STATES.contains(fields.get(state))) {
                return true;
            }
        }
        return false;
    }

    private static CommandException migrating(
            RedisServer primary, String slots, String moreAdvice) {
        return new CommandException(
                ExitCode.REJECTED,
                primary.address() + " is migrating " + slots
                        + "; wait until the resharding has finished" + moreAdvice);
    }

    /** Returns the server whose address was given. */
    RedisServer seed() {
        return seed;
    }

    public List<RedisServer> all() {
        return primaries.isEmpty() ? List.of(seed) : List.copyOf(primaries.values());
    }

    RedisServer of(byte[] key) {
        return bySlot[Slots.of(key)];
    }

    @Override
    public void close() {
        primaries.values().forEach(RedisServer::close);
        seed.close();
    }
}
