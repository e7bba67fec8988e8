package io.ringkv.transport;

/**
 * Counts the open requests of all connections. Beyond a few thousand, further ones add no throughput: they only wait, and the garbage
 * collector copies them meanwhile. So each client then gets a short pipeline, and the rest of its requests stays in its socket. No
 * client waits for another one's answers. For the loop's own thread.
 */
final class Crowd {
    static final int OPEN_MAX = 4_096;
    static final int SHORT_PIPELINE = 16;

    private int open;

    void add(int requests) {
        open += requests;
    }

    /** Whether a client with so many open requests has to wait for answers before more of it is read. */
    boolean holdsUp(int ofClient) {
        return open >= OPEN_MAX && ofClient >= SHORT_PIPELINE;
    }
}
