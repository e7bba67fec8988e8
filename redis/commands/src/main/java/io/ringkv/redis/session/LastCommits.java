package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Lined;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * For each slot, the last cross-slot transaction that a reply has reported. The connections of one event loop share it,
 * so that a {@link SplitRead} is rarely the first to hear of one.
 */
public final class LastCommits {
    /** The field in which a reply names the last transaction of its slot. */
    public static final String FIELD = Option.LAST_COMMIT.wireName();

    private @Nullable Version[] bySlot = {};

    public @Nullable Version of(int slot) {
        return bySlot.length == 0 ? null : bySlot[slot];
    }

    /** Returns the commit that the reply reports; null for a refusal, and at consistency level one. */
    public @Nullable Version learn(int slot, Lined reply) {
        Version reported = reply.fields().version(FIELD);
        if (reported != null && !reported.equals(of(slot))) {
            learn(slot, reported);
        }
        return reported;
    }

    public void learn(int slot, Version reported) {
        bySlot = bySlot.length == 0 ? new Version[Slots.ALL] : bySlot;
        bySlot[slot] = reported;
    }
}
