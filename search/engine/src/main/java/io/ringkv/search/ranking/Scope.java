package io.ringkv.search.ranking;

import io.ringkv.protocol.view.SlotSet;
import io.ringkv.search.index.Segment;

/** The documents of an index that count: those in the slots of this primary that have not expired. */
public record Scope(SlotSet slots, long nowMs) {
    boolean includes(Segment segment, int document) {
        return stores(segment, document) && segment.isValidAt(document, nowMs);
    }

    boolean stores(Segment segment, int document) {
        return segment.isLive(document) && slots.contains(segment.slot(document));
    }
}
