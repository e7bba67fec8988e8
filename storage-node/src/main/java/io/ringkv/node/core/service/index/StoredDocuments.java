package io.ringkv.node.core.service.index;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.DeferredRows;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.search.document.Budget;
import io.ringkv.search.document.StoredDocument;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.stream.IntStream;

/** Reads this node's keys as documents, between operations. */
public record StoredDocuments(Rows rows, SlotTable slots, MemoryBudget memory) {
    /** Returns null unless the key holds a document of the schema. */
    public @Nullable Row find(Schema schema, Key key, boolean caches) {
        Row row = caches ? rows.find(key) : rows.peek(key);
        return row != null && StoredDocument.isIndexed(schema, row) ? row : null;
    }

    /** Returns null unless the key holds a document of the schema. */
    @Nullable
    Version versionOf(Schema schema, Key key) {
        Row row = rows.peekWithoutValue(key);
        return row != null && StoredDocument.isIndexed(schema, row) ? row.version() : null;
    }

    /** Whether the row's pages are those of its version. A transfer or a large operation writes them in another turn than the row. */
    public boolean isReadable(int slot, Row row) {
        return !row.hasPages()
                || !slots.get(slot).transferring()
                        && DeferredRows.of(slots.get(slot), rows) == null;
    }

    /** @param row must be {@linkplain #isReadable readable} */
    public StoredDocument open(Schema schema, int slot, Row row, long nowMs, Budget budget) {
        PageReader pages = new PageReader() {
            @Override
            public @Nullable Page read(PageId id) {
                return Page.of(rows.peek(new Key(slot, id.rowKey(slot))));
            }

            @Override
            public void spend(long steps) {
                budget.spend(steps);
            }
        };
        return new StoredDocument(
                schema, row, pages, nowMs, budget, Analysis.documentBytesMax(memory));
    }

    /** Returns a number that only this content of database 0 has. While a slot is being replaced, its digest does not describe its rows. */
    long checkpoint() {
        long checkpoint = 1;
        for (int number = 0; number < Slots.COUNT; number++) {
            Slot slot = slots.get(number);
            if (slot.transferring()) {
                return IndexStore.NO_CHECKPOINT;
            }
            checkpoint = 31 * checkpoint + slot.digest();
        }
        return checkpoint;
    }

    long keyCount() {
        return IntStream.range(0, Slots.COUNT)
                .mapToLong(slot -> slots.get(slot).counts().keys())
                .sum();
    }
}
