package io.ringkv.node.core.execution.maintenance;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.replication.primary.PrimaryRole;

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
    private static final long RECOUNT_NANOS = 100_000_000L;

    private static final class DatabaseShare {
        final List<PrimaryRole> roles = new ArrayList<>();
        long keys;
        /** The rows that should have been sampled from this database by now, minus those that were. */
        double deficit;

        int next;
        /** How many more rows the current sample can read without reading one twice. */
        long rowsLeft;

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

    private final List<DatabaseShare> shares = new ArrayList<>();
    private final Predicate<PrimaryRole> mayHaveEvictable;
    private long keys;
    private long countsValidUntil;
    private @Nullable DatabaseShare lastChosen;

    /** @param mayHaveEvictable whether a slot may have an evictable value */
    SampledSlots(Predicate<PrimaryRole> mayHaveEvictable) {
        this.mayHaveEvictable = mayHaveEvictable;
        for (int database = 0; database < Slots.DATABASES; database++) {
            shares.add(new DatabaseShare());
        }
    }

    /** Starts a sample of the slots that this node leads. */
    void startSample(long now, List<PrimaryRole> roles) {
        if (now >= countsValidUntil) {
            countsValidUntil = now + RECOUNT_NANOS;
            count(roles);
        }
        // One extra, for keys that were added after the count.
        shares.forEach(share -> share.rowsLeft = share.keys + 1);
    }

    private void count(List<PrimaryRole> roles) {
        keys = 0;
        for (DatabaseShare share : shares) {
            share.roles.clear();
            share.keys = 0;
        }
        for (PrimaryRole role : roles) {
            DatabaseShare share = shares.get(Slots.databaseOf(role.slot().number()));
            share.roles.add(role);
            share.keys += role.slot().counts().keys();
            keys += role.slot().counts().keys();
        }
    }

    /**
     * Returns the slot to sample next; null if the sample has exhausted all slots.
     *
     * @param relievesFullNode whether a node that is over its limit stores the slot
     */
    @Nullable
    PrimaryRole next(Predicate<PrimaryRole> relievesFullNode) {
        while (true) {
            DatabaseShare mostUndersampled = null;
            for (DatabaseShare share : shares) {
                if (share.rowsLeft > 0
                        && (mostUndersampled == null || share.deficit > mostUndersampled.deficit)) {
                    mostUndersampled = share;
                }
            }
            lastChosen = mostUndersampled;
            if (mostUndersampled == null) {
                return null;
            }
            PrimaryRole role = mostUndersampled.next(mayHaveEvictable.and(relievesFullNode));
            if (role != null) {
                return role;
            }
            mostUndersampled.rowsLeft = 0;
            mostUndersampled.deficit = 0;
        }
    }

    /** Records how many rows were read from the slot that was returned last. */
    void recordRead(int rows) {
        for (DatabaseShare share : shares) {
            share.deficit += (double) rows * share.keys / Math.max(1, keys);
        }
        if (lastChosen != null) {
            lastChosen.deficit -= rows;
            lastChosen.rowsLeft -= rows;
        }
    }
}
