package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Writes the file of the saved index. Only the store's background thread uses it. */
final class IndexWriter {
    /** Limits the dirty data of one fsync, because a large one would delay the fsyncs of the log. */
    private static final long FORCED_EVERY_BYTES = 16L << 20;

    private final LogFiles files;
    private final long storeId;
    private final IndexTable table;
    /** The pages of the current part. */
    private final List<SavedPage> pages = new ArrayList<>();

    private @Nullable LogFile file;
    private IndexPartParser parser = new IndexPartParser(new PageCollector());
    private long rowsAt;
    private long end;
    private long forced;

    IndexWriter(LogFiles files, long storeId) {
        this.files = files;
        this.storeId = storeId;
        this.table = new IndexTable(files);
    }

    void begin() throws IOException {
        close();
        file = files.create(IndexFormat.TEMP_FILE);
        parser = new IndexPartParser(new PageCollector());
        rowsAt = 0;
        end = IndexFormat.HEADER_BYTES;
        forced = 0;
    }

    /**
     * Collects the pages of the current part for the page table. For rows, only the offset of their first part is
     * recorded.
     */
    private final class PageCollector implements IndexPartParser.Visitor {
        @Override
        public void page(SavedPage page) {
            pages.add(page);
        }

        @Override
        public void row(int slot, byte[] key, byte[] row) {
            rowsAt = rowsAt == 0 ? end : rowsAt;
        }
    }

    /** Writes a part with pages or rows, but not with both. */
    void write(byte[] part, int length) throws IOException {
        pages.clear();
        parser.read(
                part, IndexFormat.PART_HEADER_BYTES, length, end + IndexFormat.PART_HEADER_BYTES);
        for (SavedPage page : pages) {
            table.add(page);
        }
        writePart(part, length);
        if (end - forced > FORCED_EVERY_BYTES) {
            file().force();
            forced = end;
        }
    }

    private void writePart(byte[] part, int length) throws IOException {
        IndexFormat.seal(part, length);
        file().write(ByteBuffer.wrap(part, 0, length), end);
        end += length;
    }

    /** Writes the segment list and the page table. The file then atomically replaces the previous one. */
    void finish(byte[] segmentList) throws IOException {
        long segmentListAt = end;
        writePart(segmentList, segmentList.length);
        table.finish(rowsAt == 0 ? segmentListAt : rowsAt, this::writePart);
        file().write(ByteBuffer.wrap(IndexFormat.header(storeId, segmentListAt)), 0);
        file().force();
        close();
        files.rename(IndexFormat.TEMP_FILE, IndexFormat.FILE);
        files.sync();
    }

    /** Deletes the incomplete file, which would only take space. */
    void abort() throws IOException {
        close();
        files.delete(IndexFormat.TEMP_FILE);
    }

    void close() throws IOException {
        LogFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
        table.clear();
    }

    private LogFile file() {
        return Objects.requireNonNull(file);
    }
}
