package io.ringkv.node.core.service.follow;

import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import java.util.BitSet;

/**
 * For each slot, the version up to which a subscriber has received all changes. A slot without a version is one from
 * which it has received nothing.
 */
final class Positions {
    private final long[] terms = new long[SlotSet.SLOTS];
    private final long[] sequences = new long[SlotSet.SLOTS];

    Version of(int slot) {
        return new Version(terms[slot], sequences[slot]);
    }

    void set(int slot, Version version) {
        terms[slot] = version.term();
        sequences[slot] = version.sequence();
    }

    /** Returns the positions of these slots. */
    byte[] encode(SlotSet slots) {
        SlotVersions versions = new SlotVersions();
        slots.forEach(slot -> versions.add(slot, of(slot)));
        return versions.encode();
    }

    /** Sets the positions in the block, and returns their slots. */
    SlotSet update(byte[] block) {
        BitSet slots = new BitSet(SlotSet.SLOTS);
        SlotVersions.decode(block, (slot, version) -> {
            set(slot, version);
            slots.set(slot);
        });
        return SlotSet.of(slots);
    }
}
