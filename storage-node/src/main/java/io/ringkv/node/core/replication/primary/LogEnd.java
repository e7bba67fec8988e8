package io.ringkv.node.core.replication.primary;

/** Where the log of a slot ended at some moment of a term. */
public record LogEnd(PrimaryRole role, long sequence) {
    public static LogEnd of(PrimaryRole role) {
        return new LogEnd(role, role.lastSequence());
    }

    /** Whether a majority has the log up to here, as durably as configured. It is false once the term has ended. */
    public boolean isCommitted() {
        return !role.hasEnded() && role.committed() >= sequence;
    }
}
