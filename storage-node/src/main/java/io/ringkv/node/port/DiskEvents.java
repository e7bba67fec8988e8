package io.ringkv.node.port;

import io.ringkv.model.access.Catalog;

/** The completion events of disk operations. The calls come on the core's event loop. */
public interface DiskEvents {
    /** The view of this epoch is saved and survives a crash. */
    void viewSaved(long now, long epoch);

    /** These users are saved, and the next start enforces them from the beginning. */
    void catalogSaved(long now, Catalog catalog);

    /** Batches up to and including this number are synced and survive a power cut. */
    void synced(long now, long batch);
}
