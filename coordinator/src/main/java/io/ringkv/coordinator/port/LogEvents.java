package io.ringkv.coordinator.port;

/** The events of the log, for a coordinator's core. The calls come on the core's event loop. */
public interface LogEvents {
    /** Replaces the state with this snapshot, before any later entry. */
    void restored(long now, byte[] snapshot);

    /** The next entry of the log is committed. */
    void committed(long now, byte[] entry);

    /**
     * This process has gained or lost leadership, and with it the right to append. All entries committed before have
     * been delivered.
     */
    void leading(long now, boolean leading);

    /** An append has failed. The entry may still be committed later. */
    void appendFailed(long now);

    /**
     * A change of the members has finished.
     *
     * @param problem the reason for a failure; empty if the change succeeded
     */
    void membersChanged(long now, long number, String problem);

    /** Returns the state after the last delivered entry. A snapshot of it bounds the log. */
    byte[] snapshot();
}
