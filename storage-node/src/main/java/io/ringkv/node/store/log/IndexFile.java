package io.ringkv.node.store.log;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.StoreGuard;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads the file of the saved index at startup. */
final class IndexFile {
    private final LogFile file;
    private final StoreGuard guard;
    private final long segmentListAt;
    private final byte[] segmentList;

    private IndexFile(LogFile file, StoreGuard guard, long storeId) throws IOException {
        this.file = file;
        this.guard = guard;
        byte[] header = bytes(0, IndexFormat.HEADER_BYTES);
        if (!IndexFormat.isValidHeader(header, storeId)) {
            throw damaged();
        }
        this.segmentListAt = IndexFormat.segmentListAt(header);
        this.segmentList = part(segmentListAt);
    }

    /** Returns null if there is no saved index. Then the log has everything. */
    static @Nullable IndexFile open(LogFiles files, StoreGuard guard, long storeId)
            throws IOException {
        if (!files.names().contains(IndexFormat.FILE)) {
            return null;
        }
        LogFile file = files.open(IndexFormat.FILE);
        try {
            return new IndexFile(file, guard, storeId);
        } catch (IOException | StoreException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the log position at which replay starts. */
    LogPosition position() {
        return new LogPosition(
                LittleEndian.getInt(segmentList, 0),
                LittleEndian.getLong(segmentList, 8),
                LittleEndian.getLong(segmentList, 16));
    }

    /** Returns the number of the last batch that the saved pages may refer to, which the log must contain. */
    long lastBatch() {
        return LittleEndian.getLong(segmentList, 24);
    }

    /** Opens the segments that the pages refer to. */
    void restore(Segments segments, LogFiles files) throws IOException {
        List<String> names = files.names();
        int count = LittleEndian.getInt(segmentList, 32);
        for (int i = 0; i < count; i++) {
            int at = IndexFormat.LIST_HEADER_BYTES + i * IndexFormat.SEGMENT_ENTRY_BYTES;
            int number = LittleEndian.getInt(segmentList, at + 4);
            long length = Integer.toUnsignedLong(LittleEndian.getInt(segmentList, at + 8));
            int salt = LittleEndian.getInt(segmentList, at + 12);
            String name = Segment.name(number);
            if (!names.contains(name)) {
                throw guard.corrupt("its file " + name + " is missing");
            }
            LogFile segment = files.open(name);
            if (segment.size() < length) {
                throw guard.corrupt("its file " + name + " has " + segment.size()
                        + " bytes, and should have " + length);
            }
            segments.restore(LittleEndian.getInt(segmentList, at), number, segment, salt, length)
                    .sealed = true;
        }
    }

    /** Visits all pages in file order, and then the rows of {@code RowSpace.SLOT}. */
    void visit(IndexPartParser.Visitor visitor) throws IOException {
        long tableAt = segmentListAt + IndexFormat.PART_HEADER_BYTES + segmentList.length;
        long at = tableAt < file.size() ? visitTable(tableAt, visitor) : IndexFormat.HEADER_BYTES;
        IndexPartParser parts = new IndexPartParser(visitor);
        while (at < segmentListAt) {
            byte[] part = part(at);
            at += IndexFormat.PART_HEADER_BYTES;
            parts.read(part, 0, part.length, at);
            at += part.length;
        }
    }

    /** Returns the offset of the rows of {@code RowSpace.SLOT}. */
    private long visitTable(long tableAt, IndexPartParser.Visitor visitor) throws IOException {
        long pages = 0;
        for (long at = tableAt; ; ) {
            byte[] part = part(at);
            if (part.length == IndexTable.LAST_PART_BYTES) {
                if (LittleEndian.getLong(part, 8) != pages) {
                    throw damaged();
                }
                return LittleEndian.getLong(part, 0);
            }
            for (int entry = 0; entry < part.length; pages++) {
                SavedPage page = SavedPage.decode(part, entry);
                visitor.page(page);
                entry += page.length();
            }
            at += IndexFormat.PART_HEADER_BYTES + part.length;
        }
    }

    private byte[] part(long at) throws IOException {
        byte[] header = bytes(at, IndexFormat.PART_HEADER_BYTES);
        int length = LittleEndian.getInt(header, 0);
        if (length < 0 || length > file.size() - at - IndexFormat.PART_HEADER_BYTES) {
            throw damaged();
        }
        byte[] part = bytes(at + IndexFormat.PART_HEADER_BYTES, length);
        if (IndexFormat.checksum(part, 0, length) != LittleEndian.getInt(header, 4)) {
            throw damaged();
        }
        return part;
    }

    private byte[] bytes(long at, int length) throws IOException {
        ByteBuffer read = ByteBuffer.allocate(length);
        read(read, at);
        return read.array();
    }

    /** Fills the buffer. */
    void read(ByteBuffer into, long at) throws IOException {
        file.read(into, at);
        if (into.hasRemaining()) {
            throw damaged();
        }
    }

    StoreException damaged() {
        return guard.corrupt("its file " + IndexFormat.FILE + " is damaged");
    }

    void close() throws IOException {
        file.close();
    }
}
