package io.ringkv.runtime;

import io.ringkv.model.request.SyncHandshake;

/** Answers {@code SYNC} and {@code PSYNC}, whose replies are too long for the pipeline of a connection. */
public interface SnapshotSender {
    /**
     * Starts to write the reply to the client, and closes its connection afterwards. It must not block.
     *
     * @return false if too many snapshots are being sent
     */
    boolean tryStart(SyncHandshake handshake, RawReply client);
}
