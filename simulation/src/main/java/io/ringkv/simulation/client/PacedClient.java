package io.ringkv.simulation.client;

import io.ringkv.simulation.world.World;

import java.util.SplittableRandom;

/** A client that wakes up after random pauses, and sends its next request unless it is still waiting for a reply. */
public abstract class PacedClient {
    protected final World world;
    protected final SplittableRandom random;
    private final long pauseNanosMax;

    protected PacedClient(World world, SplittableRandom random, long pauseNanosMax) {
        this.world = world;
        this.random = random;
        this.pauseNanosMax = pauseNanosMax;
    }

    /** Keeps sending requests until the given time. */
    public void runUntil(long end) {
        if (world.now() < end) {
            if (idle()) {
                sendNext();
            }
            world.after(random.nextLong(pauseNanosMax), () -> runUntil(end));
        }
    }

    /** Whether the client can send its next request. */
    public abstract boolean idle();

    protected abstract void sendNext();
}
