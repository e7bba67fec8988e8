package io.ringkv.node.store.log;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.log.segment.Condition;
import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads the file of the saved index at startup. */
final class IndexFile {
    private final LogFile file;
    private final Condition condition;
    private final long listAt;
    private final byte[] list;

    private IndexFile(LogFile file, Condition condition, long storeId) throws IOException {
        this.file = file;
        this.condition = condition;
        byte[] head = bytes(0, IndexForm.HEAD);
        if (!IndexForm.isHead(head, storeId)) {
            throw damaged();
        }
        this.listAt = IndexForm.listAt(head);
        this.list = part(listAt);
    }

    /** Returns null if there is no saved index. Then the log has everything. */
    static @Nullable IndexFile open(LogFiles files, Condition condition, long storeId)
            throws IOException {
        if (!files.names().contains(IndexForm.FILE)) {
            return null;
        }
        LogFile file = files.open(IndexForm.FILE);
        try {
            return new IndexFile(file, condition, storeId);
        } catch (IOException | StoreException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the log position at which replay starts. */
    LogPosition position() {
        return new LogPosition(
                LittleEndian.getInt(list, 0),
                LittleEndian.getLong(list, 8),
                LittleEndian.getLong(list, 16));
    }

    /** Returns the number of the last batch that the saved pages may refer to, which the log must contain. */
    long lastBatch() {
        return LittleEndian.getLong(list, 24);
    }

    /** Opens the segments that the pages refer to. */
    void restore(Segments segments, LogFiles files) throws IOException {
        List<String> names = files.names();
        int count = LittleEndian.getInt(list, 32);
        for (int i = 0; i < count; i++) {
            int at = IndexForm.LIST_HEAD + i * IndexForm.LISTED_SEGMENT;
            int number = LittleEndian.getInt(list, at + 4);
            long length = LittleEndian.getLong(list, at + 8);
            String name = Segment.name(number);
            if (!names.contains(name)) {
                throw condition.corrupt("its file " + name + " is gone");
            }
            LogFile segment = files.open(name);
            if (segment.size() < length) {
                throw condition.corrupt("its file " + name + " has " + segment.size()
                        + " bytes, and should have " + length);
            }
            segments.restore(LittleEndian.getInt(list, at), number, segment, length).sealed = true;
        }
    }

    /** Visits all pages in file order, and then the rows of {@code RowSpace.SLOT}. */
    void visit(IndexParts.Visitor visitor) throws IOException {
        long tableAt = listAt + IndexForm.PART_HEAD + list.length;
        long at = tableAt < file.size() ? visitTable(tableAt, visitor) : IndexForm.HEAD;
        IndexParts parts = new IndexParts(visitor);
        while (at < listAt) {
            byte[] part = part(at);
            at += IndexForm.PART_HEAD;
            parts.read(part, 0, part.length, at);
            at += part.length;
        }
    }

    /** Returns the offset of the rows of {@code RowSpace.SLOT}. */
    private long visitTable(long tableAt, IndexParts.Visitor visitor) throws IOException {
        long pages = 0;
        for (long at = tableAt; ; ) {
            byte[] part = part(at);
            if (part.length == IndexTable.LAST_PART) {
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
            at += IndexForm.PART_HEAD + part.length;
        }
    }

    private byte[] part(long at) throws IOException {
        byte[] head = bytes(at, IndexForm.PART_HEAD);
        int length = LittleEndian.getInt(head, 0);
        if (length < 0 || length > file.size() - at - IndexForm.PART_HEAD) {
            throw damaged();
        }
        byte[] part = bytes(at + IndexForm.PART_HEAD, length);
        if (IndexForm.checksum(part, 0, length) != LittleEndian.getInt(head, 4)) {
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
        return condition.corrupt("its file " + IndexForm.FILE + " is damaged");
    }

    void close() throws IOException {
        file.close();
    }
}
