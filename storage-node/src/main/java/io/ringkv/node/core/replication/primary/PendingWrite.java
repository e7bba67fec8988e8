package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

/**
 * A write that has a version and waits for its replicas. From now on, any failure is reported as UNKNOWN (rule W3).
 *
 * @param sequence the sequence that replicas must have before the reply; 0 for a retried write of an earlier term
 * @param success the reply once the write is committed; the number of acknowledgements is added
 */
public record PendingWrite(Operation operation, Version version, long sequence, Reply success) {
    /**
     * Returns this write carried over to the next term. That term's recovered state includes the write, so every
     * replica with that state has it.
     */
    PendingWrite inNextTerm() {
        return new PendingWrite(operation, version, 0, success);
    }
}
