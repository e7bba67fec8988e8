package io.ringkv.simulation.scenario;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.ArrayList;
import java.util.List;

/** A Redis client of a scenario, which records all that it receives as text. A closed connection adds "closed". */
public final class RedisClient {
    private final List<String> received = new ArrayList<>();
    private final SimRedisConnection connection;

    RedisClient(World world, SimNetwork network, String name, SimHost node) {
        connection = new SimRedisConnection(
                world,
                network,
                name,
                value -> received.add(text(value)),
                () -> received.add("closed"));
        connection.open(node);
    }

    private static String text(RespValue value) {
        return switch (value.type()) {
            case NIL -> "nil";
            case ARRAY ->
                value.elements().stream().map(RedisClient::text).toList().toString();
            default -> value.text();
        };
    }

    public RedisClient send(String command, String... more) {
        connection.send(command, more);
        return this;
    }

    /** Sends commands in one packet. The network still divides it at random, so a long pipeline becomes a few runs. */
    public RedisClient pipeline(List<String> commands) {
        connection.together(() -> commands.forEach(connection::send));
        return this;
    }

    public List<String> received() {
        return received;
    }

    public void close() {
        connection.close();
    }
}
