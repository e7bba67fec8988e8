package io.ringkv.node.core.storage.transfer;

import io.ringkv.protocol.Reply;

import java.util.random.RandomGenerator;

/**
 * Throttles the slot transfers that this node sends to learners, with a token bucket of bytes. The coordinator sets a
 * rate, and client load lowers it. Transfers to voters are not throttled, because their slot is under-replicated until
 * they finish.
 */
public final class MoveThrottle {
    /** The bucket holds a tenth of a second's worth, which may be sent at once after a pause. */
    private static final long BURST_PER_SECOND = 10;

    private static final long SECOND_NANOS = 1_000_000_000L;

    /** From this many ops/s on, the node counts as busy: clients would notice a delay. */
    private static final long BUSY_OPS_PER_SECOND = 100;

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
    private final TransferRateEstimator rateEstimator = new TransferRateEstimator();
    private boolean paused;
    private long configuredRate;
    private boolean busy;

    /** While database 0 colocates or spreads, clients wait for the result. Their load then limits only the bytes. */
    private boolean expedited;

    private double tokens;
    private long filledAt;
    private long countedAt;
    private long served;

    public MoveThrottle(RandomGenerator random) {
        this.random = random;
    }

    /** Reads the pause flag and the rate limit. */
    public void onHeartbeatReply(Reply reply) {
        paused = "paused".equals(reply.field("moves"));
        expedited = reply.field("expedite") != null;
        long rate = reply.longField("throttle", 0);
        if (rate != configuredRate) {
            // Bytes sent at the old rate are not charged at the new one.
            configuredRate = rate;
            tokens = 0;
        }
    }

    /** @param servedSoFar client requests since the process started */
    public void tick(long now, long servedSoFar) {
        rateEstimator.tick(now);
        if (now - countedAt >= SECOND_NANOS) {
            boolean nowBusy = servedSoFar - served >= BUSY_OPS_PER_SECOND;
            if (nowBusy != busy) {
                busy = nowBusy;
                tokens = 0;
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
     * @param idleValue the batch size without client load, which is also the maximum
     */
    public int batchSize(int idleValue) {
        if (!limitsSlots()) {
            return idleValue;
        }
        long sustainable = BUSY_PAUSE_SECONDS * rateEstimator.bytesPerSecond() / SLOT_BYTES_MIN;
        return (int) Math.min(sustainable, idleValue);
    }

    /**
     * Returns the pause between two batches of slots. Jitter around {@link #BUSY_PAUSE_SECONDS} separates nodes that
     * started together, so that their changes do not wait for each other.
     *
     * @param idleValue the pause without client load
     */
    public long pauseNanos(long idleValue) {
        long pause = BUSY_PAUSE_SECONDS * SECOND_NANOS;
        return limitsSlots() ? pause / 2 + random.nextLong(pause) : idleValue;
    }

    private boolean limitsSlots() {
        return busy && !expedited;
    }

    /** Returns 0 for no limit. */
    private long bytesPerSecond() {
        if (!busy) {
            return configuredRate;
        }
        long spare = rateEstimator.bytesPerSecond();
        return configuredRate == 0 ? spare : Math.min(configuredRate, spare);
    }

    public boolean allows(long now) {
        long rate = bytesPerSecond();
        if (paused || rate == 0) {
            return !paused;
        }
        double filled = tokens + (double) (now - filledAt) / SECOND_NANOS * rate;
        tokens = Math.min(filled, (double) rate / BURST_PER_SECOND);
        filledAt = now;
        return tokens > 0;
    }

    /**
     * Charges a sent chunk. The balance may fall below zero, so a large chunk delays the next one.
     *
     * @param lastChunk whether this was the last chunk of its slot
     */
    public void sent(int bytes, boolean lastChunk) {
        rateEstimator.recordTransfer();
        if (bytesPerSecond() > 0) {
            tokens -= limitsSlots() && lastChunk ? Math.max(bytes, SLOT_BYTES_MIN) : bytes;
        }
    }
}
