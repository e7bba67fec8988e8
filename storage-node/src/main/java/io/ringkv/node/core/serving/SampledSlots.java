package io.ringkv.node.core.serving;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.primary.PrimaryRole;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses the slot to sample next for eviction. Each of the databases 1–15 is one slot, however many keys it has. So
 * each database is sampled in proportion to its number of keys, and the slots of database 0 share its proportion
 * round-robin.
 */
final class SampledSlots {
    /** How long the key counts of all slots are cached. */
    private static final long PAUSE_NANOS = 100_000_000L;

    private static final class Part {
        final List<PrimaryRole> roles = new ArrayList<>();
        long keys;
        /** The rows that should have been sampled from this database by now, minus those that were. */
        double owed;

        int next;
        /** How many more rows the current sample can read without reading one twice. */
        long left;

        /** Returns the next slot that qualifies; null if none does. */
        @Nullable
        PrimaryRole next(Predicate<PrimaryRole> qualifies) {
            for (int tries = 0; tries < roles.size(); tries++) {
                next = next + 1 < roles.size() ? next + 1 : 0;
                if (qualifies.test(roles.get(next))) {
                    return roles.get(next);
                }
            }
            return null;
        }
    }

    private final List<Part> parts = new ArrayList<>();
    private final Predicate<PrimaryRole> mayHaveSome;
    private long keys;
    private long countedUntil;
    private @Nullable Part last;

    /** @param mayHaveSome whether a slot may have an evictable value */
    SampledSlots(Predicate<PrimaryRole> mayHaveSome) {
        this.mayHaveSome = mayHaveSome;
        for (int database = 0; database < Slots.DATABASES; database++) {
            parts.add(new Part());
        }
    }

    /** Starts a sample of the slots that this node leads. */
    void begin(long now, List<PrimaryRole> roles) {
        if (now >= countedUntil) {
            countedUntil = now + PAUSE_NANOS;
            count(roles);
        }
        // One extra, for keys that were added after the count.
        parts.forEach(part -> part.left = part.keys + 1);
    }

    private void count(List<PrimaryRole> roles) {
        keys = 0;
        for (Part part : parts) {
            part.roles.clear();
            part.keys = 0;
        }
        for (PrimaryRole role : roles) {
            Part part = parts.get(Slots.databaseOf(role.slot().number()));
            part.roles.add(role);
            part.keys += role.slot().counts().keys();
            keys += role.slot().counts().keys();
        }
    }

    /**
     * Returns the slot to sample next; null if the sample has exhausted all slots.
     *
     * @param helps whether a node that is over its limit stores the slot
     */
    @Nullable
    PrimaryRole next(Predicate<PrimaryRole> helps) {
        while (true) {
            Part most = null;
            for (Part part : parts) {
                if (part.left > 0 && (most == null || part.owed > most.owed)) {
                    most = part;
                }
            }
            last = most;
            if (most == null) {
                return null;
            }
            PrimaryRole role = most.next(mayHaveSome.and(helps));
            if (role != null) {
                return role;
            }
            most.left = 0;
            most.owed = 0;
        }
    }

    /** Records how many rows were read from the slot that was returned last. */
    void read(int rows) {
        for (Part part : parts) {
            part.owed += (double) rows * part.keys / Math.max(1, keys);
        }
        if (last != null) {
            last.owed -= rows;
            last.left -= rows;
        }
    }
}
