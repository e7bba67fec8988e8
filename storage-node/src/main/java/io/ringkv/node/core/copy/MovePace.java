package io.ringkv.node.core.copy;

import io.ringkv.protocol.Reply;

import java.util.random.RandomGenerator;

/**
 * Throttles the slot transfers that this node sends to learners, with a token bucket of bytes. The coordinator sets a
 * rate, and client load lowers it. Transfers to voters are not throttled, because their slot is under-replicated until
 * they finish.
 */
public final class MovePace {
    /** The bucket holds a tenth of a second's worth, which may be sent at once after a pause. */
    private static final long BURST_PER_SECOND = 10;

    private static final long SECOND_NANOS = 1_000_000_000L;

    /** From this many ops/s on, the node counts as busy: clients would notice a delay. */
    private static final long BUSY_PER_SECOND = 100;

    /**
     * The minimum charge for a slot. Even an empty slot causes as much work on both sides as sending this many bytes.
     */
    private static final int SLOT_BYTES_MIN = 128 << 10;

    /**
     * Time between two batches of slots that change their primary or replica set. Each batch needs a new view, which
     * delays the event loop of every node.
     */
    private static final int BUSY_PAUSE_SECONDS = 3;

    private final RandomGenerator random;
    private final Headroom headroom = new Headroom();
    private boolean paused;
    private long throttle;
    private boolean busy;
    private double allowance;
    private long filledAt;
    private long countedAt;
    private long served;

    public MovePace(RandomGenerator random) {
        this.random = random;
    }

    /** Reads the pause flag and the rate limit. */
    public void heard(Reply reply) {
        paused = "paused".equals(reply.field("moves"));
        long rate = reply.longField("throttle", 0);
        if (rate != throttle) {
            // Bytes sent at the old rate are not charged at the new one.
            throttle = rate;
            allowance = 0;
        }
    }

    /** @param servedSoFar client requests since the process started */
    public void tick(long now, long servedSoFar) {
        headroom.tick(now);
        if (now - countedAt >= SECOND_NANOS) {
            boolean nowBusy = servedSoFar - served >= BUSY_PER_SECOND;
            if (nowBusy != busy) {
                busy = nowBusy;
                allowance = 0;
            }
            served = servedSoFar;
            countedAt = now;
        }
    }

    /** Whether an operator has paused all moves. */
    public boolean paused() {
        return paused;
    }

    /** Whether client load is high enough that clients would notice long background work. */
    public boolean busy() {
        return busy;
    }

    /**
     * Returns how many slots may be reassigned in one batch, with {@link #pauseNanos} between two batches.
     *
     * @param unhindered the batch size without client load, which is also the maximum
     */
    public int part(int unhindered) {
        if (!busy) {
            return unhindered;
        }
        long bearable = BUSY_PAUSE_SECONDS * headroom.bytesPerSecond() / SLOT_BYTES_MIN;
        return (int) Math.min(bearable, unhindered);
    }

    /**
     * Returns the pause between two batches of slots. Jitter around {@link #BUSY_PAUSE_SECONDS} separates nodes that
     * started together, so that their changes do not wait for each other.
     *
     * @param unhindered the pause without client load
     */
    public long pauseNanos(long unhindered) {
        long pause = BUSY_PAUSE_SECONDS * SECOND_NANOS;
        return busy ? pause / 2 + random.nextLong(pause) : unhindered;
    }

    /** Returns 0 for no limit. */
    private long bytesPerSecond() {
        if (!busy) {
            return throttle;
        }
        long spare = headroom.bytesPerSecond();
        return throttle == 0 ? spare : Math.min(throttle, spare);
    }

    public boolean allows(long now) {
        long rate = bytesPerSecond();
        if (paused || rate == 0) {
            return !paused;
        }
        double filled = allowance + (double) (now - filledAt) / SECOND_NANOS * rate;
        allowance = Math.min(filled, (double) rate / BURST_PER_SECOND);
        filledAt = now;
        return allowance > 0;
    }

    /**
     * Charges a sent chunk. The balance may fall below zero, so a large chunk delays the next one.
     *
     * @param whole whether this was the last chunk of its slot
     */
    public void sent(int bytes, boolean whole) {
        headroom.noteUse();
        if (bytesPerSecond() > 0) {
            allowance -= busy && whole ? Math.max(bytes, SLOT_BYTES_MIN) : bytes;
        }
    }
}
