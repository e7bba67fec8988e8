package io.ringkv.runtime;

/** Answers {@code SYNC}, whose reply is too long for the pipeline of a connection. */
public interface SnapshotSender {
    /**
     * Starts to write the reply to the client, and closes its connection afterwards. It must not block.
     *
     * @param options as for {@link io.ringkv.protocol.request.SyncOption#isIn}
     * @return false if too many snapshots are being sent
     */
    boolean tryStart(String options, RawReply client);
}
