package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.redis.source.RedisServer;
import io.ringkv.runtime.process.DaemonThreads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The replicas of a live move, one for each Redis primary, and each on its own thread. */
public final class Replicas implements AutoCloseable {
    private static final long POLL_MILLIS = 250;

    private final List<Replica> replicas = new ArrayList<>();
    private final List<RedisServer> servers;

    /** At most one for each replica. */
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();

    public Replicas(List<RedisServer> servers) {
        this.servers = servers;
    }

    public void start(Function<RedisServer, Replica> factory) {
        for (RedisServer server : servers) {
            Replica replica = factory.apply(server);
            replicas.add(replica);
            Thread thread = DaemonThreads.create("replica of " + server.address(), replica::run);
            thread.setUncaughtExceptionHandler((failed, failure) -> failures.add(failure));

            thread.start();
        }
    }

    /** Waits briefly, and keeps the connections alive. Throws the failure of a replica, if any. */
    void poll() throws InterruptedException {
        Throwable failure = failures.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (failure != null) {
            throw failure instanceof RuntimeException known
                    ? known
                    : new IllegalStateException(failure);
        }
        replicas.forEach(Replica::acknowledge);
    }

    public boolean haveBegun() {
        return replicas.stream().anyMatch(Replica::hasBegun);
    }

    boolean haveSnapshots() {
        return replicas.stream().allMatch(replica -> replica.applied() >= 0);
    }

    /** Returns how far the stream of each Redis has got. */
    public List<Long> offsets() {
        return servers.stream().map(Replica::offsetOf).toList();
    }

    long lag() {
        return lagBehind(offsets());
    }

    long lagBehind(List<Long> offsets) {
        return IntStream.range(0, replicas.size())
                .mapToLong(i -> Math.max(0, offsets.get(i) - replicas.get(i).applied()))
                .sum();
    }

    @Override
    public void close() {
        replicas.forEach(Replica::close);
    }
}
