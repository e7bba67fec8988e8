package io.ringkv.simulation.world;

import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * The simulator's virtual clock and event queue. Events run in the order of their times, and at equal times in the
 * order of their creation. The network, the machines, the workload and each kind of fault draw from separate random
 * streams of one seed. A change in one therefore does not affect the others.
 */
public final class World {
    private record Event(long at, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final long seed;
    private final SplittableRandom network;
    private final SplittableRandom machines;
    private final SplittableRandom workload;
    private long now;
    private long nextEventNumber;
    private long fingerprint;

    public World(long seed) {
        this.seed = seed;
        network = stream("network");
        machines = stream("machines");
        workload = stream("workload");
    }

    /** Returns a separate random stream. It is equal in every run of the seed, whatever other streams draw. */
    public SplittableRandom stream(String name) {
        return new SplittableRandom(seed * 0x9E3779B97F4A7C15L ^ (long) name.hashCode() << 32);
    }

    /** Returns the nanoseconds since the start of the run. */
    public long now() {
        return now;
    }

    public long millis() {
        return now / 1_000_000;
    }

    SplittableRandom network() {
        return network;
    }

    /** Returns the random stream for clocks, disks and the log. */
    public SplittableRandom machines() {
        return machines;
    }

    public SplittableRandom workload() {
        return workload;
    }

    /** Runs the action after the delay. */
    public void after(long delayNanos, Runnable action) {
        events.add(new Event(now + Math.max(0, delayNanos), nextEventNumber++, action));
    }

    /** Runs events up to this time. */
    public void runUntil(long time) {
        while (!events.isEmpty() && events.element().at <= time) {
            Event event = events.remove();
            now = event.at;
            event.action.run();
        }
        now = time;
    }

    /** Mixes an event into the fingerprint, by which two runs of a seed are compared. */
    public void addToFingerprint(long what) {
        fingerprint = (fingerprint ^ what ^ now) * 0x9E3779B97F4A7C15L;
        fingerprint ^= fingerprint >>> 29;
    }

    /** Returns a number that is equal in every run of the same seed and build. */
    public long fingerprint() {
        return fingerprint;
    }
}
