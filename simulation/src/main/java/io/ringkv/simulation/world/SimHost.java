package io.ringkv.simulation.world;

import io.ringkv.node.core.config.RefusedByCluster;
import io.ringkv.protocol.actor.Actor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The host of one simulated process. It drives the process's event loop turns and ticks, and can start, pause or kill
 * it. Its clock starts at a random time, and drifts.
 */
public final class SimHost {
    private static final long TURN_NANOS_MAX = 200_000;

    private final World world;
    private final String machine;
    private final String name;
    private final int port;
    private final double drift;
    private final long clockOffset;
    private final Deque<Consumer<Actor>> whilePaused = new ArrayDeque<>();
    private @Nullable Actor actor;
    private long generation;
    private long boots;
    private boolean paused;
    private Consumer<Actor> turnObserver = current -> {};
    private Consumer<RefusedByCluster> refusalObserver = why -> {
        throw why;
    };
    private boolean turnScheduled;
    private long turnEndedAt;

    /** @param driftPpm the largest error of the clock's rate, in parts per million */
    public SimHost(World world, String name, int port, int driftPpm) {
        this(world, name, name, port, driftPpm);
    }

    /** @param machine the machine; all processes on it share its network links */
    public SimHost(World world, String machine, String name, int port, int driftPpm) {
        this.world = world;
        this.machine = machine;
        this.name = name;
        this.port = port;
        this.drift = 1 + (world.machines().nextDouble() - 0.5) * 2e-6 * driftPpm;
        this.clockOffset = world.machines().nextLong(1L << 50);
    }

    String machine() {
        return machine;
    }

    /** Returns the time since the process last finished a turn. */
    public long turnAgeNanos() {
        return world.now() - turnEndedAt;
    }

    public String name() {
        return name;
    }

    public int port() {
        return port;
    }

    public World world() {
        return world;
    }

    public boolean running() {
        return actor != null;
    }

    boolean paused() {
        return paused;
    }

    public @Nullable Actor actor() {
        return actor;
    }

    /** Returns the machine's monotonic clock. */
    public long clock() {
        return clockOffset + (long) (world.now() * drift);
    }

    public void boot(Actor newActor) {
        actor = newActor;
        turnEndedAt = world.now();
        generation++;
        boots++;
        long scheduledGeneration = generation;
        deliver(a -> a.start(clock()));
        scheduleTick(scheduledGeneration);
    }

    private void scheduleTick(long ofGeneration) {
        long jitter = world.network().nextLong(1_000_000);
        world.after(Actor.TICK_NANOS - jitter, () -> {
            if (generation == ofGeneration && actor != null) {
                deliver(a -> a.tick(clock()));
                scheduleTick(ofGeneration);
            }
        });
    }

    /** Runs an action after the delay, unless a process has been killed or started here meanwhile. */
    public void later(long delayNanos, Runnable action) {
        long scheduledGeneration = generation;
        world.after(delayNanos, () -> {
            if (generation == scheduledGeneration) {
                action.run();
            }
        });
    }

    /** Kills the process. Everything that it had not sent or written is lost. */
    public void kill() {
        actor = null;
        generation++;
        paused = false;
        turnScheduled = false;
        whilePaused.clear();
    }

    public void pause() {
        paused = actor != null;
    }

    public void resume() {
        paused = false;
        while (!whilePaused.isEmpty() && !paused) {
            deliver(whilePaused.remove());
        }
    }

    /** Runs an action on the process, now or when it resumes. The action is dropped if the process dies first. */
    public void deliver(Consumer<Actor> action) {
        Actor current = actor;
        if (current == null) {
            return;
        }
        if (paused) {
            whilePaused.add(action);
            return;
        }
        try {
            action.accept(current);
        } catch (RefusedByCluster why) {
            refusalObserver.accept(why);
        }
        if (actor == current) {
            scheduleTurn();
        }
    }

    /** Whether the process runs, and has written everything that it has handled to its store. */
    public boolean isBetweenTurns() {
        return running() && !paused && !turnScheduled;
    }

    private void scheduleTurn() {
        if (!turnScheduled) {
            turnScheduled = true;
            long scheduledGeneration = generation;
            world.after(
                    world.network().nextLong(TURN_NANOS_MAX), () -> endTurn(scheduledGeneration));
        }
    }

    private void endTurn(long ofGeneration) {
        Actor current = actor;
        if (generation != ofGeneration || current == null) {
            return;
        }
        if (paused) {
            whilePaused.add(a -> {});
            turnScheduled = false;
            return;
        }
        turnScheduled = false;
        turnEndedAt = world.now();
        current.endTurn(clock());
        turnObserver.accept(current);
        if (actor == current && current.hasPendingWork()) {
            scheduleTurn();
        }
    }

    /** Adds an observer for the end of each turn. */
    public void onTurnEnd(Consumer<Actor> observer) {
        turnObserver = turnObserver.andThen(observer);
    }

    /** Sets an observer for a process that the cluster rejects. Such a process exits. */
    public void whenRefused(Consumer<RefusedByCluster> observer) {
        refusalObserver = observer;
    }

    /**
     * Returns a number that changes with every start and kill. Callbacks compare it so that they never reach a later
     * process.
     */
    public long generation() {
        return generation;
    }

    /** Returns how often a process has started on this host. */
    public long boots() {
        return boots;
    }
}
