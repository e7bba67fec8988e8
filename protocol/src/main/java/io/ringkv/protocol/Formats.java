package io.ringkv.protocol;

/**
 * The versions of the format that members of a cluster share: records, options and messages. Members of two releases run side
 * by side during a rolling upgrade, so the coordinators enable a new format only once every member supports it.
 *
 * <p>Each further constant is a gate: the first format with some behavior. It is deleted with its checks in the next release.
 */
public final class Formats {
    /** The format of the previous release, from which a rolling upgrade starts. Older data needs a stop of all servers. */
    public static final int PREVIOUS = 5;

    public static final int CURRENT = 6;

    /** Makes {@code strict} and the cluster secret the defaults. */
    public static final int SAFE_DEFAULTS = 6;

    /** Lets the consistency group execute a run of commands as one request. */
    public static final int RUNS = 6;

    /** Lets a store keep changes of slot states in a journal. */
    public static final int STATE_JOURNAL = 6;

    /** Lets the log store overwrite the files of old segments, with salted checksums. */
    public static final int RECYCLED_SEGMENTS = 6;

    /** Lets the index of tombstones have short keys in its own keys. */
    public static final int INLINE_TOMBSTONE_KEYS = 6;

    private Formats() {}
}
