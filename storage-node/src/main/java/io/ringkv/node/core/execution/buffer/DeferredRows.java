package io.ringkv.node.core.execution.buffer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.redis.tree.PageContent;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The rows of an operation that are too many for one log entry. They are packed into pages and staged. The operation then
 * commits with one row that names these pages, and the primary applies one page per turn (rule C3).
 *
 * <pre>
 *   that row: number of pages 4 | id of the last one
 *   a page:   rows: key length 4, key, row length 4, row; it starts with 0, like a leaf
 * </pre>
 */
public record DeferredRows(PageId last, int pages) {

    private static final int PAGE_BYTES = 256 << 10;

    /** Adds pages with these rows to an operation. */
    static DeferredRows pack(
            List<? extends OperationRows.Written> rows, int rowsPerPage, OperationPages into) {
        ByteBuf page = Unpooled.buffer();
        Iterator<? extends OperationRows.Written> all = rows.iterator();
        PageId id;
        int count = 0;
        do {
            for (int i = 0;
                    i < rowsPerPage && page.readableBytes() < PAGE_BYTES && all.hasNext();
                    i++) {
                OperationRows.Written next = all.next();
                page.writeInt(next.key().bytes().length).writeBytes(next.key().bytes());
                page.writeInt(next.row().bytes().length).writeBytes(next.row().bytes());
            }
            id = into.allocate();
            into.put(id, new PageContent.Encoded(ByteBufUtil.getBytes(page)));
            page.clear();
            count++;
        } while (all.hasNext());
        return new DeferredRows(id, count);
    }

    /** Returns null unless the slot has rows that are not applied yet. */
    public static @Nullable DeferredRows of(Slot slot, Rows rows) {
        Row row = slot.counts().pages() == 0 ? null : rows.peek(keyOf(slot.number()));
        return row == null || !row.isPage()
                ? null
                : new DeferredRows(
                        PageId.decode(row.value(), Integer.BYTES),
                        ByteBuffer.wrap(row.value()).getInt());
    }

    private static Key keyOf(int slot) {
        return new Key(slot, PageKeys.deferredRows(slot));
    }

    /** Returns the write of the row that names the pages; a delete if there is none. */
    PageWrite toWrite(int slot) {
        byte[] value = ByteBuffer.allocate(Integer.BYTES + last.length())
                .putInt(pages)
                .put(last.encode())
                .array();
        return PageWrite.of(keyOf(slot), null, pages == 0 ? null : value);
    }

    /** Adds the changes that replace the last page by its rows. */
    public void addNextStep(int slot, Rows rows, Map<Key, Row> changes) {
        Key key = new Key(slot, last.rowKey(slot));
        Row page = Objects.requireNonNull(rows.peek(key), "a page of deferred rows is missing");
        for (ByteBuf in = Unpooled.wrappedBuffer(page.value()); in.isReadable(); ) {
            changes.put(new Key(slot, readBytes(in)), Row.of(readBytes(in)));
        }
        new PageWrite(key, null, null).addTo(slot, changes);
        new DeferredRows(last.withNumber(last.number() - 1), pages - 1)
                .toWrite(slot)
                .addTo(slot, changes);
    }

    private static byte[] readBytes(ByteBuf in) {
        return ByteBufUtil.getBytes(in.readSlice(in.readInt()));
    }
}
