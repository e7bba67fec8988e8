package io.ringkv.simulation.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.World;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * A client that changes the TTL of keys without changing their values. Each reply includes the current value, so it is
 * recorded in the history as a read. A request without a reply is not recorded, because the value stays the same.
 */
public final class SimExpirer extends RequestClient implements RequestSender.Outcome {
    /** The client id in the history; distinct from the ids of the workload clients. */
    private static final int CLIENT = -3;

    private static final long PAUSE_NANOS_MAX = 400_000_000L;
    private static final int TTL_MILLIS_MAX = 3_000;

    private final List<String> keys;
    private final Consumer<Operation> history;
    private String key = "";
    private long called;

    /** @param keys all keys that clients use */
    public SimExpirer(
            World world, RequestSender sender, List<String> keys, Consumer<Operation> history) {
        super(world, sender, world.stream("expirer"), PAUSE_NANOS_MAX);
        this.keys = keys.stream().filter(SimClient::onlyExpires).toList();
        this.history = history;
    }

    @Override
    public void runUntil(long end) {
        if (!keys.isEmpty()) {
            super.runUntil(end);
        }
    }

    @Override
    protected void sendNext() {
        key = keys.get(random.nextInt(keys.size()));
        Request.Builder request = random.nextBoolean()
                ? Request.builder(Verb.PERSIST)
                : Request.builder(Verb.EXPIRE)
                        .option(Option.TTL, 1 + random.nextInt(TTL_MILLIS_MAX) + "ms");
        called = world.now();
        submit(
                request.argument(key)
                        .option(Option.GET)
                        .option(Option.TIMEOUT, "2s")
                        .build(),
                random.nextBoolean(),
                this);
    }

    @Override
    public void replied(Reply reply) {
        byte[] found = reply.block();
        String value = found == null ? null : new String(found, StandardCharsets.UTF_8);
        // The reply to a retried request lacks the value.
        history.accept(
                reply.isOk() && value == null
                        ? Operation.exists(CLIENT, key, called, world.now())
                        : Operation.read(CLIENT, key, value, called, world.now()));
    }
}
