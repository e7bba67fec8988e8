package io.ringkv.http;

/** The memory budget for the bodies of all in-flight requests. Used only on the HTTP thread. */
final class BodyBudget {
    private final long bytesMax;
    private long bytes;

    BodyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Reserves memory for part of a body. Returns false if the budget is exhausted. */
    boolean tryReserve(int more) {
        if (bytes + more > bytesMax) {
            return false;
        }
        bytes += more;
        return true;
    }

    void free(long reserved) {
        bytes -= reserved;
    }
}
