package io.ringkv.node.core.service.backup;

import io.ringkv.protocol.Reply;

/** Tracks this primary's writes from the moment of a backup's snapshot on. */
public interface SnapshotListener {
    /**
     * Called when the rows have been frozen. Returns an error, or a reply whose block goes to the node that leads the backup.
     *
     * @param target as given to {@link Backups#begin}
     */
    Reply frozen(long now, String id, long atMs, String target);

    void aborted(String id);
}
