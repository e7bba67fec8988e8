package io.ringkv.node.core.request.retry;

import io.ringkv.model.record.CachedReply;
import io.ringkv.node.core.storage.slot.SlotReport;

import java.util.List;

/**
 * The cached replies that belong to one state of a slot.
 *
 * @param term with the position, identifies that state
 * @param since see {@link Slot#repliesSince}
 */
public record SlotReplies(
        int slot, long term, long position, long since, List<CachedReply> replies) {

    boolean belongsTo(SlotReport state) {
        return !state.transferring() && state.syncedTerm() == term && state.position() == position;
    }
}
