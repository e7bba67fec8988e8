package io.ringkv.node.core.write;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.multikey.GarbageList;
import io.ringkv.node.core.multikey.OperationPages;
import io.ringkv.node.core.multikey.PageWrite;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Appends the new pages of a large operation to the slot's log, a few per event loop turn, before the operation's heads
 * make them visible (rule C2). The first entry has a garbage list for all of them, which the heads' entry deletes. So if
 * the operation fails, the slot's primary frees them, whichever node that is by then.
 */
final class PageStaging {
    private static final int BYTES_PER_TURN = 512 << 10;

    private final MultiKeyEvaluator.Decision decision;
    private final OperationPages pages;
    private @Nullable PageWrite completion;

    PageStaging(MultiKeyEvaluator.Decision decision) {
        this.decision = decision;
        this.pages = decision.rows().pages();
    }

    boolean isDone() {
        return pages.count() == 0;
    }

    void appendNext(SlotLog log, PrimaryRole role) {
        List<PageWrite> writes =
                pages.take(decision.rows().limits().pagesPerTurn(), BYTES_PER_TURN);
        if (completion == null && role.rules().isEnabled(Rule.C2)) {
            GarbageList.Item all = pages.allPages();
            PageWrite garbage =
                    PageWrite.ofGarbage(role.slotNumber(), all.id().withNumber(0), List.of(all));
            Row row = garbage.toRow(
                    role.slotNumber(), new Version(role.term(), role.lastSequence() + 1));
            completion = new PageWrite(garbage.key(), row, null);
            writes.add(0, garbage);
        }
        log.appendPages(role, writes);
    }

    MultiKeyEvaluator.Decision decision() {
        return decision;
    }

    /** Returns what must be written together with the heads. */
    List<PageWrite> completion() {
        return completion == null ? List.of() : List.of(completion);
    }
}
