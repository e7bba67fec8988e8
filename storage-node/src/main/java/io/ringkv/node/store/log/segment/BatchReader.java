package io.ringkv.node.store.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Reads the batches of a segment sequentially, as long as they are intact. */
public final class BatchReader {
    private static final int BUFFER_BYTES = 256 << 10;

    private final LogFile file;
    private final long limit;
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer buffer;
    private byte[] data = new byte[BUFFER_BYTES];
    private int begin;
    private int end;
    /** The file offset of the buffered data. */
    private long at;

    private int length;

    /** @param limit the valid length of the file */
    public BatchReader(LogFile file, long from, long limit, ByteBuffer buffer) {
        this.file = file;
        this.at = from;
        this.limit = limit;
        this.buffer = buffer;
    }

    public static ByteBuffer newBuffer() {
        return ByteBuffer.allocateDirect(BUFFER_BYTES);
    }

    /** Advances to the next batch. Returns false at the end, and if what follows is not an intact batch. */
    public boolean next() throws IOException {
        begin += length;
        length = 0;
        if (!ensureBuffered(Records.BATCH_HEADER_BYTES)
                || !Records.isBatchHeader(data, begin, crc)) {
            return false;
        }
        int announced = Records.batchLength(data, begin);
        if (announced < Records.BATCH_HEADER_BYTES
                || !ensureBuffered(announced)
                || !Records.areIntact(data, begin, crc)) {
            return false;
        }
        length = announced;
        return true;
    }

    /** Skips bytes that are not a batch. */
    public void skip(int bytes) {
        begin += bytes;
    }

    /** Whether this many bytes follow. Reads them if they are not buffered yet. */
    private boolean ensureBuffered(int bytes) throws IOException {
        if (bytes > limit - offset()) {
            return false;
        }
        if (end - begin < bytes) {
            byte[] target = bytes > data.length ? new byte[bytes] : data;
            int unreadBytes = Math.max(0, end - begin);
            if (unreadBytes > 0) {
                System.arraycopy(data, begin, target, 0, unreadBytes);
            }
            at += begin;
            data = target;
            begin = 0;
            end = unreadBytes;
            fill();
        }
        return end - begin >= bytes;
    }

    private void fill() throws IOException {
        while (end < data.length) {
            buffer.clear().limit(Math.min(buffer.capacity(), data.length - end));
            file.read(buffer, at + end);
            int read = buffer.flip().limit();
            if (read == 0) {
                return;
            }
            buffer.get(data, end, read);
            end += read;
        }
    }

    /** Returns the file offset of the current batch; at the end, where the next one would start. */
    public long offset() {
        return at + begin;
    }

    public byte[] data() {
        return data;
    }

    public int batch() {
        return begin;
    }

    public long number() {
        return Records.batchNumber(data, begin);
    }
}
