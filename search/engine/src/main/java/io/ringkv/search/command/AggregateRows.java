package io.ringkv.search.command;

import io.ringkv.redis.wire.RespWriter;

/** The rows of an aggregation that the client has not read yet. For one thread at a time. */
public final class AggregateRows {
    public boolean isEmpty() {
        return true;
    }

    /** Returns an estimate of their memory. */
    public long bytes() {
        return 0;
    }

    /** Removes up to this many rows, and writes them as the reply of an {@code FT.AGGREGATE} without a cursor. */
    public void writeNext(int count, RespWriter out) {
        throw new IllegalStateException();
    }

    /** Returns the number of rows. */
    public int size() {
        return 0;
    }
}
