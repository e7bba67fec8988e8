package io.ringkv.node.server;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.DiskSpace;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DataDirectoryGuard;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the disk five times a second, on the disk thread. It makes the node refuse puts before the disk is full, and
 * maintains a ballast file that can be released. It stops the process when the data directory is gone, and records when
 * a suspect store (one that may have lost recent writes) has been brought in sync.
 */
final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final long INTERVAL_MILLIS = 200;
    private static final long BALLAST_BYTES = 32L << 20;

    /** The space that a store may need at once: a table that is written while its log still exists, and a reserve. */
    private static final long EXHAUSTED_BELOW_BYTES = 48L << 20;

    private final OpenStore store;
    private final ServerLoop loop;
    private final FileNodeDisk disk;
    private final DataDirectoryGuard directoryGuard;
    private final long reserveBytes;
    private volatile boolean closed;
    /** Only the disk thread uses this; for a memory store, only the event loop does. */
    private boolean full;

    private boolean exhausted;
    private boolean hasRoomForBackfills = true;
    /** Only the loop uses this. */
    private boolean noSuspectSlots;

    /** @param reserveBytes the space that puts leave free in a memory store */
    DiskWatch(
            OpenStore store,
            ServerLoop loop,
            FileNodeDisk disk,
            DataDirectoryGuard directoryGuard,
            long reserveBytes) {
        this.reserveBytes = reserveBytes;
        this.store = store;
        this.loop = loop;
        this.disk = disk;
        this.directoryGuard = directoryGuard;
    }

    void start() {
        disk.schedule(INTERVAL_MILLIS, this::check);
    }

    private void check() {
        if (closed) {
            return;
        }
        directoryGuard.requireSame();
        boolean hasRoom = store.directory().disk().usage().hasRoomForBackfills(!store.isInMemory());
        if (hasRoomForBackfills != hasRoom) {
            hasRoomForBackfills = hasRoom;
            loop.execute(actor -> ((NodeCore) actor).diskHasRoomForBackfills(hasRoom));
        }
        if (store.isInMemory()) {
            loop.execute(actor -> checkMemory((NodeCore) actor));
        } else {
            checkSpace(store.directory().disk());
        }
        if (store.directory().health() == StoreHealth.SUSPECT) {
            loop.execute(actor -> clearSuspectIfInSync((NodeCore) actor));
        }
    }

    /**
     * Runs on the event loop, which owns a memory store. The core itself refuses each put that does not fit; this call
     * reports the state to other nodes.
     */
    private void checkMemory(NodeCore core) {
        long left = store.bytesLeft();
        boolean nowFull = left < (full ? reserveBytes + reserveBytes / 2 : reserveBytes);
        if (full != nowFull) {
            full = nowFull;
            LOG.warn(
                    "the memory store has {} MB left: puts are {}",
                    left >> 20,
                    nowFull ? "refused, deletes are still accepted" : "accepted again");
            core.diskFull(nowFull);
        }
    }

    private void checkSpace(DiskSpace space) {
        DiskSpace.DiskUsage usage = space.usage();
        boolean nowFull = usage.isFull(full);
        // The shards of a node share its disk, so one ballast file serves all. Earlier releases
        // gave each its own.
        boolean hasBallast = Shards.indexOf(store.directory().nodeId()) == 0;
        if (hasBallast && !nowFull) {
            space.ensureBallast(BALLAST_BYTES);
        } else if (!hasBallast || usage.usable() < BALLAST_BYTES) {
            space.releaseBallast();
        }
        if (full != nowFull) {
            full = nowFull;
            LOG.warn(
                    "the disk is {}% full, {} MB are left: puts are {}",
                    Math.round(usage.fraction() * 100),
                    usage.usable() >> 20,
                    nowFull ? "refused, deletes are still accepted" : "accepted again");
            loop.execute(actor -> ((NodeCore) actor).diskFull(nowFull));
        }
        loop.execute(actor -> ((NodeCore) actor).diskBytesLeft(usage.usable()));
        checkExhaustion(nowFull, space.usage().usable());
    }

    /** Checks the space that is left after the ballast was released. */
    private void checkExhaustion(boolean nowFull, long usableBytes) {
        boolean nowExhausted = nowFull
                && usableBytes < (exhausted ? EXHAUSTED_BELOW_BYTES * 2 : EXHAUSTED_BELOW_BYTES);
        if (exhausted != nowExhausted) {
            exhausted = nowExhausted;
            LOG.warn(
                    "{} MB are left on the disk: values from other primaries are {}",
                    usableBytes >> 20,
                    nowExhausted
                            ? "refused, so that this node can keep running"
                            : "accepted again");
            loop.execute(actor -> ((NodeCore) actor).diskExhausted(nowExhausted));
        }
    }

    /**
     * Clears the store's suspect flag when the node has a view and no suspect slots. Runs on the loop. The state must
     * be seen twice, so that the writes that led to it have reached the store. The store is synced before the flag is
     * cleared, because another power cut could undo the writes.
     */
    private void clearSuspectIfInSync(NodeCore core) {
        boolean before = noSuspectSlots;
        noSuspectSlots = core.epoch() > 0 && core.suspectSlotCount() == 0;
        if (before && noSuspectSlots) {
            disk.submit(() -> {
                if (!closed && store.directory().health() == StoreHealth.SUSPECT) {
                    store.sync();
                    store.directory().markInSync();
                    LOG.info("the store is in sync again and no longer suspect");
                }
            });
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
