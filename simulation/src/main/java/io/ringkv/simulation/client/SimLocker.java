package io.ringkv.simulation.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * A client that acquires a lock with a TTL and polls whether the lock still exists. It always reads the lock together
 * with another key, because multi-key operations have their own expiry check.
 */
public final class SimLocker extends RequestClient implements RequestSender.Outcome {
    /** The client id in the history; distinct from the ids of the workload clients. */
    private static final int CLIENT = -4;

    private static final long PAUSE_NANOS_MAX = 400_000_000L;
    private static final int TTL_MILLIS_MAX = 2_000;
    private static final int ACQUIRE_ONE_IN = 10;

    private final String lock;
    private final String otherKey;
    private final Consumer<Operation> history;
    private @Nullable String newHolder;
    private long count;
    private long called;

    /** @param tag the hash tag that determines the lock's slot */
    public SimLocker(World world, RequestSender sender, String tag, Consumer<Operation> history) {
        super(world, sender, world.stream("locker"), PAUSE_NANOS_MAX);
        this.otherKey = "{" + tag + "}beside";
        String name = "{" + tag + "}lock";
        while (!SimClient.mayExpire(name)) {
            name += "s";
        }
        this.lock = name;
        this.history = history;
    }

    @Override
    protected void sendNext() {
        called = world.now();
        newHolder = random.nextInt(ACQUIRE_ONE_IN) == 0 ? "holder" + ++count : null;
        submit(newHolder == null ? readLock() : acquire(newHolder), false, this);
    }

    private Request acquire(String holder) {
        return Request.builder(Verb.PUT)
                .option(Option.TTL, 1 + random.nextInt(TTL_MILLIS_MAX) + "ms")
                .option(Option.TIMEOUT, "2s")
                .argument(lock)
                .value(holder.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    private Request readLock() {
        return Request.builder(Verb.BATCH)
                .option(Option.TIMEOUT, "2s")
                .parts(List.of(
                        Request.builder(Verb.GET).argument(otherKey).build(),
                        Request.builder(Verb.GET).argument(lock).build()))
                .build();
    }

    @Override
    public void replied(Reply reply) {
        byte[] found = newHolder == null ? reply.items().get(1).block() : null;
        end(Operation.Status.OK, found == null ? null : new String(found, StandardCharsets.UTF_8));
    }

    @Override
    public void failed() {
        end(Operation.Status.FAIL, null);
    }

    @Override
    public void unknown() {
        end(Operation.Status.UNKNOWN, null);
    }

    /** Records a pending operation as unknown at the end of the run. */
    public void abandon() {
        if (!idle()) {
            unknown();
        }
    }

    private void end(Operation.Status status, @Nullable String found) {
        history.accept(new Operation(
                CLIENT,
                newHolder == null ? Operation.Kind.GET : Operation.Kind.PUT,
                lock,
                newHolder,
                null,
                found,
                status,
                called,
                status == Operation.Status.UNKNOWN ? Long.MAX_VALUE : world.now()));
    }
}
