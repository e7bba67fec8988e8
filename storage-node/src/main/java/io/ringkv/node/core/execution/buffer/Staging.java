package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The entries in which a large operation is appended to its slot's log. Its new pages come first, a few per event loop turn,
 * and are invisible until the last entry (rule C2). The first entry has a garbage list for all of them, which the last one
 * deletes. So if the operation fails, the slot's primary frees them, whichever node that is by then.
 */
public final class Staging {

    /** When the rows of keys are {@linkplain DeferredRows deferred}. */
    public enum Deferral {

        /** Only if they do not fit into one entry. */
        IF_NEEDED,
        /** Also if one entry would delay other requests. */
        IF_LARGE
    }

    private record DeferredList(Key key, @Nullable Row before, Row row)
            implements OperationRows.Written {}

    private static final int BYTES_PER_TURN = 512 << 10;

    private final OperationRows rows;
    private final List<PageWrite> lastPages;
    private final boolean defersRows;
    private final boolean needsSpace;
    private @Nullable PageWrite garbage;

    private Staging(OperationRows rows, boolean defersRows) {
        int slot = rows.position().slot();
        this.rows = rows;
        this.defersRows = defersRows;
        this.needsSpace = rows.needsSpace();
        this.lastPages = rows.pages().takeOverwritten();
        lastPages.addAll(rows.pages().takeGarbageLists());
        if (defersRows) {
            List<OperationRows.Written> all = new ArrayList<>(rows.written());
            lastPages.forEach(list ->
                    all.add(new DeferredList(list.key(), null, list.toRow(slot, Version.NONE))));
            lastPages.clear();
            lastPages.add(DeferredRows.pack(all, rows.limits().bounds().rowsPerTurn(), rows.pages())
                    .toWrite(slot));
        }
        if (rows.position().rules().isEnabled(Rule.C2)) {
            GarbageList.Item all = rows.pages().allPages();
            garbage = PageWrite.ofGarbage(slot, all.id().withNumber(0), List.of(all));
            lastPages.add(new PageWrite(garbage.key(), null, null));
        }
    }

    /** Returns null if the operation is one entry. It takes time, and memory for a copy of the rows. */
    public static @Nullable Staging of(OperationRows rows, Deferral deferral) {
        if (!rows.limits().inBackground() || rows.count() == 0) {
            return null;
        }
        boolean defersRows = mustDefer(rows, deferral);
        return defersRows || rows.needsStaging() ? new Staging(rows, defersRows) : null;
    }

    private static boolean mustDefer(OperationRows rows, Deferral deferral) {
        boolean isLarge = rows.count() > rows.limits().bounds().rowsPerTurn()
                || rows.count() > 1 && rows.bytes() > 8L * BYTES_PER_TURN;
        return deferral == Deferral.IF_LARGE && isLarge
                || !rows.size().fitsIntoEntry(rows.limits().protocol());
    }

    /** Whether only the last entry remains. */
    public boolean isDone() {
        return rows.pages().count() == 0;
    }

    /** Removes and returns the next entry. All its rows are new. */
    public List<PageWrite> next() {
        List<PageWrite> writes = rows.pages().take(rows.limits().pagesPerTurn(), BYTES_PER_TURN);
        if (garbage != null) {
            writes.add(0, garbage);
            garbage = null;
        }
        return writes;
    }

    public boolean needsSpace() {
        return needsSpace;
    }

    /**
     * Whether the operation must be evaluated again, without changing pages in place: they would be visible before their
     * deferred heads, or have grown too large for one entry.
     */
    public static boolean mustCopyPages(OperationRows rows) {
        long overwritten = rows.pages().overwrittenBytes();
        return overwritten > rows.limits().overwrittenBytesMax()
                || overwritten > 0 && mustDefer(rows, Deferral.IF_LARGE);
    }

    public boolean defersRows() {
        return defersRows;
    }

    /** Returns the rows of the last entry, those of keys first. They get their versions when they are appended. */
    public Map<Key, Row> lastEntry() {
        Map<Key, Row> changes = new LinkedHashMap<>();
        if (!defersRows) {
            rows.written().forEach(written -> changes.put(written.key(), written.row()));
        }
        changes.putAll(lastPages());
        return changes;
    }

    /** Returns only the internal rows of the last entry. */
    public Map<Key, Row> lastPages() {
        Map<Key, Row> changes = new LinkedHashMap<>();
        lastPages.forEach(page -> page.addTo(rows.position().slot(), changes));
        return changes;
    }
}
