package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.execution.append.WrittenRows;
import io.ringkv.node.core.replication.primary.PrimaryRole;

/**
 * How many tombstones the slots that this node leads may keep. Recent ones are worth their space: a returning replica, a
 * subscriber of the change feed and a {@code WATCH} of a missing key need them to tell what has changed. So the limit applies
 * to all slots together, and only slots above their share of it lose any.
 */
final class TombstoneLimit {
    /** The limit grows by one tombstone for this many keys and pages. */
    static final int ROWS_PER_TOMBSTONE = 8;

    private final MaintenanceContext context;
    private final WrittenRows written;
    private final long minimum;
    private long tombstones;
    private long liveRows;
    private long tombstoneBytes = 64;
    private long writtenBefore;
    private long bytesWrittenBefore;

    /** The part of the limit for which the stores have space. */
    private double fraction = 1;

    TombstoneLimit(MaintenanceContext context) {
        this.context = context;
        this.written = context.writes().log.written();
        this.minimum = context.config().bounds().tombstonesKept();
    }

    void add(long change) {
        tombstones += change;
    }

    /** Accounts for the slots that have got or lost this primary, and for the size of the data. */
    void recount() {
        tombstones = 0;
        liveRows = 0;
        for (PrimaryRole role : context.roles().all()) {
            tombstones += role.slot().counts().unpurged();
            liveRows += role.slot().counts().liveRows();
        }
    }

    /** Adapts the limit to the free space, so that tombstones never make a store refuse writes. */
    void tick() {
        if (written.tombstones() > writtenBefore) {
            tombstoneBytes = (written.tombstoneBytes() - bytesWrittenBefore)
                    / (written.tombstones() - writtenBefore);
            writtenBefore = written.tombstones();
            bytesWrittenBefore = written.tombstoneBytes();
        }
        // A node also stores the tombstones of its other shards, and of other primaries.
        long primaries = (long) context.config().shards()
                * Math.max(1, context.views().view().replicas());
        double fitting = (double) spareBytes() / tombstoneBytes / primaries;
        fraction = Math.min(1, fitting / wanted());
    }

    private long spareBytes() {
        return context.refusesWrites() ? 0 : context.capacity().spareBytes();
    }

    private double wanted() {
        return minimum + (double) liveRows / ROWS_PER_TOMBSTONE;
    }

    /** Whether there are more tombstones than this part of the limit. */
    boolean isAbove(double part) {
        return tombstones > part * fraction * wanted();
    }

    /** Returns the slot's share. The shares of all slots add up to the limit. */
    long shareOf(PrimaryRole role) {
        double equalShare = (double) minimum / Math.max(1, context.roles().all().size());
        double ofData = (double) role.slot().counts().liveRows() / ROWS_PER_TOMBSTONE;
        return (long) (fraction * (equalShare + ofData));
    }
}
