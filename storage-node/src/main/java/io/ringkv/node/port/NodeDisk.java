package io.ringkv.node.port;

import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.view.View;

/**
 * Asynchronous disk operations. All calls return at once. {@link DiskEvents} reports the results. Except for
 * syncs, it keeps the order of the calls of each kind.
 */
public interface NodeDisk {
    /** Makes the view durable, or a newer one that was passed after it. {@link DiskEvents#viewSaved} reports it. */
    void saveView(View view);

    /** Saves the users, which only the owner of the files may read. {@link DiskEvents#catalogSaved} reports it. */
    void saveCatalog(Catalog catalog);

    /**
     * Saves the incarnation that a cluster has admitted. No other work waits for this.
     *
     * @param suspect this disk is an old copy and is excluded from quorums until it is brought in sync
     */
    void registered(long incarnation, boolean suspect);

    /** Makes every batch written so far durable against a power cut. {@link DiskEvents#synced} reports it. */
    void sync(long batch);

    /** Returns how many syncs should be in flight at most. It may change with the speed of the disk. */
    default int concurrentSyncs() {
        return 1;
    }

    /**
     * Marks the disk as suspect for the next start, because its rows differ from those that were written. The process
     * then exits with the error.
     */
    void markSuspectAndExit(StoreException cause);

    /** Returns how long syncs take, for operators. No decision depends on it. */
    default Percentiles latency() {
        return Percentiles.NONE;
    }
}
