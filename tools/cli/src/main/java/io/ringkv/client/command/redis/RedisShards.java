package io.ringkv.client.command.redis;

import io.ringkv.client.Tls;
import io.ringkv.client.command.redis.RedisReply.ReplyType;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The primaries of a Redis Cluster, or a single Redis. */
final class RedisShards implements AutoCloseable {
    private static final Pattern OPEN_SLOT = Pattern.compile("\\[([0-9]+)-[<>]-");

    private final RedisServer seed;
    private final Map<HostAndPort, RedisServer> primaries = new LinkedHashMap<>();
    private final RedisServer[] bySlot = new RedisServer[Slots.COUNT];

    /** @param tls null for none */
    RedisShards(RedisAddress address, @Nullable Tls tls, Duration timeout) {
        seed = new RedisServer(address, tls, timeout);
        Arrays.fill(bySlot, seed);
        try {
            if (seed.isClusterNode()) {
                Window.await(seed.expect(ReplyType.ARRAY, "CLUSTER", "SLOTS"))
                        .list()
                        .forEach(range -> add(range.list(), tls, timeout));
                requireSettledSlots();
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** @param range the first slot, the last slot, and the primary's host and port */
    private void add(List<RedisReply> range, @Nullable Tls tls, Duration timeout) {
        if (range.size() < 3 || range.get(2).list().size() < 2) {
            throw seed.unexpected("CLUSTER SLOTS");
        }
        long first = range.get(0).number();
        long last = range.get(1).number();
        String host = range.get(2).list().get(0).text();
        long port = range.get(2).list().get(1).number();
        if (first < 0 || first > last || last >= Slots.COUNT || port < 1 || port > 0xFFFF) {
            throw seed.unexpected("CLUSTER SLOTS");
        }
        RedisAddress given = seed.address();
        // A node that does not know its own host leaves it empty.
        RedisServer primary = primaries.computeIfAbsent(
                new HostAndPort(host.isEmpty() ? given.server().host() : host, (int) port),
                server -> new RedisServer(given.at(server, 0), tls, timeout));
        Arrays.fill(bySlot, (int) first, (int) last + 1, primary);
    }

    /**
     * Refuses a cluster in which a slot is being migrated. Some of its keys may be on a node that has no slot yet, where
     * no scan would find them. Each node reports only its own migrations.
     */
    void requireSettledSlots() {
        for (RedisServer primary : primaries.values()) {
            Matcher open = OPEN_SLOT.matcher(
                    Window.await(primary.expect(ReplyType.STRING, "CLUSTER", "NODES"))
                            .text());
            if (open.find()) {
                throw new CommandException(
                        ExitCode.REJECTED,
                        primary.address() + " is migrating slot " + open.group(1)
                                + "; wait until the resharding has finished, or run redis-cli --cluster fix");
            }
        }
    }

    /** Returns the server whose address was given. */
    RedisServer seed() {
        return seed;
    }

    List<RedisServer> all() {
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
