package io.ringkv.simulation.world;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.node.port.SearchPort;
import io.ringkv.search.document.Stemmers;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Runs search work as events of the simulator, each after a random delay. The indexes scan their documents, and keep their
 * commits on the simulated disk. Now and then one of them fails.
 */
public final class SimSearch implements SearchPort {
    private static final long SHORT_DELAY_NANOS = 2_000_000L;
    private static final long LONG_DELAY_NANOS = 200_000_000L;
    private static final int LONG_DELAY_ODDS = 20;

    private final World world;
    private final SimHost host;
    private final SimDisk disk;
    private final long generation;
    private final SplittableRandom random;

    public SimSearch(World world, SimHost host, SimDisk disk) {
        this.world = world;
        this.host = host;
        this.disk = disk;
        // The process is about to boot.
        this.generation = host.generation() + 1;
        this.random = world.stream("search of " + host.name() + " " + generation);
    }

    @Override
    public Stemmers stemmers() {
        return language -> word -> word.endsWith("s") ? word.substring(0, word.length() - 1) : word;
    }

    @Override
    public IndexStore openStore(IndexDefinition definition, Schema schema) {
        return disk.indexes().open(definition.revision());
    }

    @Override
    public void deleteStore(IndexDefinition definition) {
        disk.indexes().delete(definition.revision());
    }

    @Override
    public Lane newLane() {
        Deque<Supplier<@Nullable Runnable>> waiting = new ArrayDeque<>();
        // Whichever event comes first runs the oldest task.
        return task -> {
            waiting.add(task);
            run(() -> {
                Runnable rest = waiting.remove().get();
                if (rest != null) {
                    run(rest);
                }
            });
        };
    }

    @Override
    public void run(Runnable work) {
        long delay = random.nextLong(
                random.nextInt(LONG_DELAY_ODDS) == 0 ? LONG_DELAY_NANOS : SHORT_DELAY_NANOS);
        world.after(delay + disk.indexes().delayNanos(), () -> {
            if (host.generation() == generation) {
                work.run();
            }
        });
    }

    @Override
    public void runAlone(Runnable part) {
        part.run();
    }

    @Override
    public void runOnLoop(LongConsumer action) {
        host.deliver(actor -> action.accept(host.clock()));
    }
}
