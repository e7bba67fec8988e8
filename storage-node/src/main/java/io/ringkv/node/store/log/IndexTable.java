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
    static final int LAST_PART = 16;

    private static final int PART_BYTES = 256 << 10;

    /** Receives a part, whose first bytes are reserved for its header. The array is reused afterwards. */
    @FunctionalInterface
    interface Taker {
        void part(byte[] part, int length) throws IOException;
    }

    private final LogFiles files;
    private final List<Integer> waiting = new ArrayList<>();
    private final byte[] part = new byte[PART_BYTES];
    private @Nullable LogFile file;
    private long fileEnd;
    private int end = IndexForm.PART_HEAD;
    private long pages;

    IndexTable(LogFiles files) {
        this.files = files;
    }

    void add(SavedPage page) throws IOException {
        if (end + page.length() > part.length) {
            LogFile to = file == null ? files.create(IndexForm.NEW_TABLE) : file;
            file = to;
            to.write(ByteBuffer.wrap(part, 0, end), fileEnd);
            waiting.add(end);
            fileEnd += end;
            end = IndexForm.PART_HEAD;
        }
        page.encode(part, end);
        end += page.length();
        pages++;
    }

    /** Passes all parts to the consumer. */
    void finish(long rowsAt, Taker taker) throws IOException {
        if (file != null) {
            byte[] earlier = new byte[PART_BYTES];
            long at = 0;
            for (int length : waiting) {
                ByteBuffer read = ByteBuffer.wrap(earlier, 0, length);
                file.read(read, at);
                if (read.hasRemaining()) {
                    throw new IOException(IndexForm.NEW_TABLE + " has lost its end");
                }
                taker.part(earlier, length);
                at += length;
            }
        }
        taker.part(part, end);
        LittleEndian.putLong(part, IndexForm.PART_HEAD, rowsAt);
        LittleEndian.putLong(part, IndexForm.PART_HEAD + 8, pages);
        taker.part(part, IndexForm.PART_HEAD + LAST_PART);
    }

    /** Makes the table empty, and removes its file. */
    void clear() throws IOException {
        waiting.clear();
        fileEnd = 0;
        end = IndexForm.PART_HEAD;
        pages = 0;
        LogFile open = file;
        file = null;
        if (open != null) {
            open.close();
            files.delete(IndexForm.NEW_TABLE);
        }
    }
}
