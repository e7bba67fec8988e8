package io.ringkv.node.store.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Reads the batches of a segment sequentially, as long as they are intact. */
public final class BatchReader {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int HEADER_READ_BYTES = 4 << 10;

    private final LogFile file;
    private final int salt;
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
    public BatchReader(LogFile file, int salt, long from, long limit, ByteBuffer buffer) {
        this.file = file;
        this.salt = salt;
        this.at = from;
        this.limit = limit;
        this.buffer = buffer;
    }

    public static ByteBuffer newBuffer() {
        return ByteBuffer.allocateDirect(BUFFER_BYTES);
    }

    /** Advances to the next batch. Returns false at the end, and if what follows is not an intact batch. */
    public boolean next() throws IOException {
        int announced = nextLength(BUFFER_BYTES);
        if (announced < 0
                || !ensureBuffered(announced, BUFFER_BYTES)
                || !Records.areIntact(data, begin, crc, salt)) {
            return false;
        }
        length = announced;
        return true;
    }

    /** Returns the length of the next batch without reading its records, so that it can be skipped; -1 if no batch follows. */
    public int nextLength() throws IOException {
        return nextLength(HEADER_READ_BYTES);
    }

    private int nextLength(int readAheadBytes) throws IOException {
        begin += length;
        length = 0;
        if (!ensureBuffered(Records.BATCH_HEADER_BYTES, readAheadBytes)
                || !Records.isBatchHeader(data, begin, crc, salt)) {
            return -1;
        }
        int announced = Records.batchLength(data, begin);
        return announced < Records.BATCH_HEADER_BYTES || announced > limit - offset()
                ? -1
                : announced;
    }

    /** Skips bytes at the {@link #offset}, when there is no current batch. */
    public void skip(int bytes) {
        begin += bytes;
    }

    /** Whether this many bytes follow. Reads them if they are not buffered yet. */
    private boolean ensureBuffered(int bytes, int readAheadBytes) throws IOException {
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
            fill(Math.max(bytes, readAheadBytes));
        }
        return end - begin >= bytes;
    }

    private void fill(int bytes) throws IOException {
        while (end < bytes) {
            buffer.clear().limit(Math.min(buffer.capacity(), bytes - end));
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
