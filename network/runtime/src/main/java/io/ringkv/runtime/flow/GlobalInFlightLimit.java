package io.ringkv.runtime.flow;

/**
 * Limits the in-flight requests of all connections together. Beyond a few thousand, further requests add no throughput:
 * they only wait, and the garbage collector copies them meanwhile. So each client is then limited to a short pipeline,
 * and the rest of its requests stay in its socket. No client waits for another client's replies. For the event loop
 * thread only.
 */
public final class GlobalInFlightLimit {
    public static final int IN_FLIGHT_MAX = 4_096;
    public static final int SHORT_PIPELINE = 16;

    /** Forwarded replies share one connection for each primary, so those of other clients wait behind this many bytes. */
    static final long REPLY_BYTES_MAX = 8 << 20;

    static final long SHORT_PIPELINE_BYTES = 256 << 10;

    private int inFlight;
    private long replyBytes;

    public void add(int requests) {
        inFlight += requests;
    }

    /**
     * Whether a client with this many in-flight requests must wait for replies before more of its requests are read.
     */
    public boolean throttles(int clientInFlight) {
        return inFlight >= IN_FLIGHT_MAX && clientInFlight >= SHORT_PIPELINE;
    }

    /** Whether clients must not start many operations with one request either. */
    public boolean isFarExceeded() {
        return inFlight >= 4 * IN_FLIGHT_MAX;
    }

    void addReplyBytes(long bytes) {
        replyBytes += bytes;
    }

    /** Whether a client that expects this many bytes of replies must wait for some of them. */
    boolean throttlesReplies(long clientBytes) {
        return replyBytes >= REPLY_BYTES_MAX && clientBytes >= SHORT_PIPELINE_BYTES;
    }
}
