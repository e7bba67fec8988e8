package io.ringkv.coordinator.port;

/**
 * The replicated log of the metadata. An append guarantees nothing. The entry may be committed, lost, committed long
 * after its append was reported as failed, or committed twice. Each entry names the state on which it is based, so none
 * of this does harm. Every coordinator gets all committed entries in one order through {@link LogEvents}, or a snapshot
 * instead of them.
 */
public interface MetadataLog {
    /**
     * Appends an entry on the leader. Other members refuse it, and so does a closed log. Entries of one leader are
     * committed in the order of their appends. The result is {@link LogEvents#committed} or {@link
     * LogEvents#appendFailed}.
     */
    void append(byte[] entry);

    /**
     * Adds a member, or replaces the one with the same id. Only the leader can do this. The result is {@link
     * LogEvents#membersChanged} with this number.
     */
    void add(long number, LogMember member);

    /** Removes a member. Only the leader can do this, and the result is reported as for {@link #add}. */
    void remove(long number, String id);

    /** Transfers leadership to another member, if one can lead. No event reports the result. */
    void transferLeadership();

    /** Returns the id of this log, which a joining member needs. */
    String id();

    /** Returns the members and the leader. This is a hint, which may be outdated when it is read. */
    LogGroup group();
}
