package io.ringkv.node.core.request.model;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Lined;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/** For each slot, the last cross-slot transaction that a reply has reported to this shard (rule X10). */
public final class LastCommits {
    /** The field in which a reply names the last transaction of its slot. */
    public static final String FIELD = "last-commit";

    private @Nullable Version[] bySlot = {};

    /** For each slot, the {@link #changes} after its last one. */
    private long[] changedAt = {};

    private long changes;

    public @Nullable Version of(int slot) {
        return bySlot.length == 0 ? null : bySlot[slot];
    }

    /** Returns the commit that the reply reports; null for a refusal, and at consistency level one. */
    public @Nullable Version learn(int slot, Lined reply) {
        Version reported = reply.fields().version(FIELD);
        if (reported != null) {
            learn(slot, reported);
        }
        return reported;
    }

    public void learn(int slot, Version reported) {
        if (bySlot.length == 0) {
            bySlot = new Version[Slots.ALL];
            changedAt = new long[Slots.ALL];
        }
        if (!reported.equals(bySlot[slot])) {
            bySlot[slot] = reported;
            changedAt[slot] = ++changes;
        }
    }

    /** Returns how often a reply has reported something new. */
    public long changes() {
        return changes;
    }

    /** Whether that has happened for one of these slots since there were so many {@link #changes}. */
    public boolean hasChanged(int[] slots, long since) {
        return changes > since && Arrays.stream(slots).anyMatch(slot -> changedAt[slot] > since);
    }
}
