package io.ringkv.node.core.service.index;

import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Finds the keys of some slots whose documents an index lacks, has in another version, or has without a row. It merges the
 * index's keys with the store's key list, a page at a time. Keys that change meanwhile reach the index as usual.
 */
final class Reconciliation {
    private static final int KEYS_PER_PAGE = 4_096;
    private static final int PAGE_BYTES_MAX = 1 << 20;

    /** @param end the first key of the next page; null after the last key of the prefix */
    private record IndexedKeys(Deque<KeyVersion> keys, byte @Nullable [] end) {}

    private final Schema schema;
    private final SlotSet slots;
    private final StoredDocuments documents;
    private final Deque<byte[]> prefixes = new ArrayDeque<>();
    private final long keyCount;
    private byte[] from;
    private @Nullable IndexedKeys page;
    private boolean awaitsPage;
    private long keysSeen;

    Reconciliation(Schema schema, SlotSet slots, StoredDocuments documents) {
        this.schema = schema;
        this.slots = slots;
        this.documents = documents;
        this.keyCount = documents.keyCount();
        for (byte[] prefix :
                schema.prefixes().stream().sorted(Arrays::compareUnsigned).toList()) {
            if (prefixes.isEmpty() || !startsWith(prefix, prefixes.getLast())) {
                prefixes.add(prefix);
            }
        }
        this.from = prefixes.element();
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    SlotSet slots() {
        return slots;
    }

    boolean isDone() {
        return prefixes.isEmpty();
    }

    boolean awaitsPage() {
        return awaitsPage;
    }

    /** Returns a lower bound, because keys without the prefixes are skipped. */
    double progress() {
        return keysSeen / (1.0 + Math.max(keysSeen, keyCount));
    }

    void requestPageIfNeeded(IndexWorker worker, Runnable onPage) {
        if (page != null || awaitsPage) {
            return;
        }
        awaitsPage = true;
        byte[] start = from;
        byte[] prefix = prefixes.element();
        worker.read(
                snapshot -> list(snapshot, start, prefix),
                new Outcome<>(
                        (listed, now) -> {
                            page = listed;
                            awaitsPage = false;
                            onPage.run();
                        },
                        worker::fail));
    }

    private IndexedKeys list(Snapshot snapshot, byte[] start, byte[] prefix) {
        List<KeyVersion> keys = new ArrayList<>();
        long[] bytes = {0};
        snapshot.forEachKey(start, id -> {
            bytes[0] += id.key().length;
            return startsWith(id.key(), prefix)
                    && keys.add(id)
                    && keys.size() < KEYS_PER_PAGE
                    && bytes[0] < PAGE_BYTES_MAX;
        });
        boolean hasMore =
                keys.size() > 1 && (keys.size() == KEYS_PER_PAGE || bytes[0] >= PAGE_BYTES_MAX);
        byte[] end = hasMore ? keys.remove(keys.size() - 1).key() : null;
        keys.removeIf(id -> !slots.contains(id.slot()));
        return new IndexedKeys(new ArrayDeque<>(keys), end);
    }

    /** Passes on some of the differing keys. */
    void step(TurnBudget budget, Consumer<Key> onDifference) {
        IndexedKeys indexed = page;
        if (indexed == null) {
            return;
        }
        try (KeyCursor listed = documents.rows().listed(0, from, false)) {
            byte[] key = nextKey(listed, indexed);
            while (!budget.isUsedUp()) {
                KeyVersion known = indexed.keys.peek();
                int order = key == null
                        ? 1
                        : known == null ? -1 : Arrays.compareUnsigned(key, known.key());
                if (key == null && known == null) {
                    endPage(indexed);
                    return;
                }
                if (order > 0) {
                    KeyVersion gone = indexed.keys.remove();
                    onDifference.accept(new Key(gone.slot(), gone.key()));
                } else {
                    compare(
                            listed,
                            order == 0 ? indexed.keys.remove().version() : null,
                            budget,
                            onDifference);
                    key = nextKey(listed, indexed);
                }
            }
        }
    }

    private byte @Nullable [] nextKey(KeyCursor listed, IndexedKeys indexed) {
        boolean isOnPage = listed.next()
                && startsWith(listed.key(), prefixes.element())
                && (indexed.end == null || Arrays.compareUnsigned(listed.key(), indexed.end) < 0);
        return isOnPage ? listed.key() : null;
    }

    private void compare(
            KeyCursor listed,
            @Nullable Version indexed,
            TurnBudget budget,
            Consumer<Key> onDifference) {
        int slot = listed.slot();
        byte[] bytes = listed.key();
        from = Arrays.copyOf(bytes, bytes.length + 1);
        keysSeen++;
        budget.spend(2);
        if (slots.contains(slot)) {
            Key key = new Key(slot, bytes);
            budget.countRow(null);
            if (!Objects.equals(indexed, documents.versionOf(schema, key))) {
                onDifference.accept(key);
            }
        }
    }

    private void endPage(IndexedKeys finished) {
        page = null;
        if (finished.end != null) {
            from = finished.end;
            return;
        }
        prefixes.remove();
        from = prefixes.isEmpty() ? from : prefixes.element();
    }
}
