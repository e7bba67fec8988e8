package io.ringkv.simulation.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.World;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A client that changes the TTL of keys without changing their values. Each reply includes the current value, so it is
 * recorded in the history as a read.
 */
public final class SimExpirer implements RequestSender.Outcome {
    /** The client id in the history; distinct from the ids of the workload clients. */
    private static final int CLIENT = -3;

    private static final long PAUSE_NANOS_MAX = 400_000_000L;
    private static final int TTL_MILLIS_MAX = 3_000;

    private final World world;
    private final RequestSender sender;
    private final SplittableRandom random;
    private final List<String> keys;
    private final Consumer<Operation> history;
    private String key = "";
    private long called;
    private boolean inFlight;

    /** @param keys all keys that clients use */
    public SimExpirer(
            World world, RequestSender sender, List<String> keys, Consumer<Operation> history) {
        this.world = world;
        this.sender = sender;
        this.random = world.stream("expirer");
        this.keys = keys.stream().filter(SimClient::onlyExpires).toList();
        this.history = history;
    }

    /** Keeps changing TTLs until the given time. */
    public void expireUntil(long end) {
        if (world.now() >= end || keys.isEmpty()) {
            return;
        }
        if (!inFlight) {
            changeTtl();
        }
        world.after(random.nextLong(PAUSE_NANOS_MAX), () -> expireUntil(end));
    }

    public boolean idle() {
        return !inFlight;
    }

    private void changeTtl() {
        key = keys.get(random.nextInt(keys.size()));
        Request.Builder request = random.nextBoolean()
                ? Request.builder(Verb.PERSIST)
                : Request.builder(Verb.EXPIRE)
                        .option(Option.TTL, 1 + random.nextInt(TTL_MILLIS_MAX) + "ms");
        called = world.now();
        inFlight = true;
        sender.submit(
                request.argument(key)
                        .option(Option.GET)
                        .option(Option.TIMEOUT, "2s")
                        .build(),
                random.nextBoolean(),
                this);
    }

    @Override
    public void replied(Reply reply) {
        inFlight = false;
        byte[] found = reply.block();
        boolean existsOnly = reply.isOk() && found == null;
        // The reply to a retried request lacks the value. That the key exists is recorded as a
        // failed compare-and-set that expects the key to be absent.
        history.accept(new Operation(
                CLIENT,
                existsOnly ? Operation.Kind.CAS : Operation.Kind.GET,
                key,
                null,
                null,
                found == null ? null : new String(found, StandardCharsets.UTF_8),
                existsOnly ? Operation.Status.CONFLICT : Operation.Status.OK,
                called,
                world.now()));
    }

    @Override
    public void failed() {
        inFlight = false;
    }

    /** The value stays the same in either case. */
    @Override
    public void unknown() {
        inFlight = false;
    }
}
