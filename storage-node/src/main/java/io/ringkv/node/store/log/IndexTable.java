package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of all pages, which startup reads instead of the pages themselves. It follows the other parts of the saved
 * index, in parts of its own. The last part has only {@code offset of the RowSpace.SLOT rows 8 | pages 8}.
 *
 * <p>The table grows while the pages are written, by a megabyte for each million keys. Its full parts are spilled to a
 * temporary file, because the heap has no space for them.
 */
final class IndexTable {
    static final int LAST_PART_BYTES = 16;

    private static final int PART_BYTES = 256 << 10;

    /** Receives a part, whose first bytes are reserved for its header. The array is reused afterwards. */
    @FunctionalInterface
    interface PartConsumer {
        void part(byte[] part, int length) throws IOException;
    }

    private final LogFiles files;
    private final List<Integer> spilledLengths = new ArrayList<>();
    private final byte[] part = new byte[PART_BYTES];
    private @Nullable LogFile file;
    private long fileEnd;
    private int end = IndexFormat.PART_HEADER_BYTES;
    private long pages;

    IndexTable(LogFiles files) {
        this.files = files;
    }

    void add(SavedPage page) throws IOException {
        if (end + page.length() > part.length) {
            LogFile to = file == null ? files.create(IndexFormat.TEMP_TABLE_FILE) : file;
            file = to;
            to.write(ByteBuffer.wrap(part, 0, end), fileEnd);
            spilledLengths.add(end);
            fileEnd += end;
            end = IndexFormat.PART_HEADER_BYTES;
        }
        page.encode(part, end);
        end += page.length();
        pages++;
    }

    /** Passes all parts to the consumer. */
    void finish(long rowsAt, PartConsumer consumer) throws IOException {
        if (file != null) {
            byte[] earlier = new byte[PART_BYTES];
            long at = 0;
            for (int length : spilledLengths) {
                ByteBuffer read = ByteBuffer.wrap(earlier, 0, length);
                file.read(read, at);
                if (read.hasRemaining()) {
                    throw new IOException(IndexFormat.TEMP_TABLE_FILE + " is truncated");
                }
                consumer.part(earlier, length);
                at += length;
            }
        }
        consumer.part(part, end);
        LittleEndian.putLong(part, IndexFormat.PART_HEADER_BYTES, rowsAt);
        LittleEndian.putLong(part, IndexFormat.PART_HEADER_BYTES + 8, pages);
        consumer.part(part, IndexFormat.PART_HEADER_BYTES + LAST_PART_BYTES);
    }

    /** Makes the table empty, and removes its file. */
    void clear() throws IOException {
        spilledLengths.clear();
        fileEnd = 0;
        end = IndexFormat.PART_HEADER_BYTES;
        pages = 0;
        LogFile open = file;
        file = null;
        if (open != null) {
            open.close();
            files.delete(IndexFormat.TEMP_TABLE_FILE);
        }
    }
}
