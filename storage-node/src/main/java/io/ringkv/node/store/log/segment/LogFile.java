package io.ringkv.node.store.log.segment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A file of a store. Any number of threads may use it. None of them may be interrupted, because Java would then close
 * the file.
 */
public interface LogFile extends Closeable {

    /** Reads until the buffer or the file ends. */
    void read(ByteBuffer into, long at) throws IOException;

    /** Writes the whole buffer. */
    void write(ByteBuffer from, long at) throws IOException;

    long size() throws IOException;

    /** Shortens the file to this size, unless it is shorter. */
    void truncate(long size) throws IOException;

    /** Makes durable what was written before. */
    void force() throws IOException;
}
