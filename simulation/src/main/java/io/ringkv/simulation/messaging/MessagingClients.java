package io.ringkv.simulation.messaging;

import io.ringkv.simulation.client.RandomNodeSender;
import io.ringkv.simulation.client.RequestSender;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** Runs a job queue, a channel and a cache during the faults, and checks them once the cluster has healed. */
public final class MessagingClients {
    private static final long STEP_NANOS_MAX = 300_000_000L;

    private final Context context;
    private final SplittableRandom random;
    private final SimJobQueue jobs;
    private final SimChannel channel;
    private final SimCache cache;
    private final @Nullable SimEventOrder order;

    public MessagingClients(
            World world, SimNetwork network, SimCluster cluster, boolean checksOrder) {
        context = new Context(world, network, cluster.nodes(), new ArrayList<>());
        random = world.stream("messaging");
        SimHost host = new SimHost(world, "producer", 1, 0);
        RequestSender producer =
                new RandomNodeSender(host, network, cluster, 0, world.stream("producer"));
        jobs = new SimJobQueue(context, producer);
        channel = new SimChannel(context, jobs);
        cache = new SimCache(context);
        order = checksOrder ? new SimEventOrder(context, cluster) : null;
    }

    public void runUntil(long end) {
        if (context.world().now() < end) {
            jobs.step();
            channel.step();
            cache.step();
            if (order != null) {
                order.step();
            }
            context.world().after(random.nextLong(STEP_NANOS_MAX), () -> runUntil(end));
        }
    }

    /**
     * Returns the violations of the whole run.
     *
     * @param boundNanos how long the healed cluster may take for each step
     */
    public List<String> finish(long boundNanos) {
        // Each consumer that still waits takes one more job, and then stops.
        BooleanSupplier consumersAreServed = () -> {
            if (jobs.hasWaitingConsumer()) {
                jobs.produce();
            }
            return !jobs.hasWaitingConsumer() && !jobs.isProducing();
        };
        if (!await(consumersAreServed, boundNanos)) {
            context.violated("a consumer sleeps beside a job");
        } else if (await(jobs::readStored, boundNanos)) {
            jobs.check();
        } else {
            throw new IllegalStateException("the remaining jobs cannot be read");
        }
        if (!await(channel::publishesEverywhere, boundNanos)) {
            throw new IllegalStateException(
                    "some node cannot publish after all faults were healed");
        }
        if (!await(() -> channel.problem() == null, boundNanos)) {
            context.violated(Objects.requireNonNull(channel.problem()));
        }
        if (!await(() -> !cache.isOlderThan(jobs.lastAcknowledged()), boundNanos)) {
            context.violated("a cached key has changed without an invalidation");
        }
        SimEventOrder checked = order;
        if (checked != null) {
            if (!await(() -> !checked.hasStaleCache(), boundNanos)) {
                context.violated(
                        "a key that a script has read has changed without an invalidation");
            }
            checked.checkMessages();
        }
        return context.violations();
    }

    private boolean await(BooleanSupplier condition, long boundNanos) {
        World world = context.world();
        for (long until = world.now() + boundNanos;
                world.now() < until;
                world.runUntil(world.now() + STEP_NANOS_MAX)) {
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }
}
