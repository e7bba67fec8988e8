package io.ringkv.model.request;

import java.util.Collection;
import java.util.stream.Collectors;

/** What a Redis client has said about the snapshot that it wants from {@code SYNC}. */
public enum SyncOption {
    /** It accepts a file of unknown length, which ends with a mark. */
    END_MARK,
    ONLY_FUNCTIONS,
    /** It collects one file from each node, as from a Redis Cluster. */
    ONLY_OWN_SLOTS,
    /** It is a replica, and gets the later writes too. */
    REPLICA,
    /** It has sent {@code PSYNC}, and expects a replication id before the file. */
    PSYNC,
    /** It has a capability that came with Redis 8. */
    REDIS_8,
    /** The node itself wants the file, without the length or the mark of a reply. */
    BARE;

    public static String text(Collection<SyncOption> options) {
        return options.stream().map(SyncOption::name).collect(Collectors.joining(",", "[", "]"));
    }

    /** @param options a {@link #text} */
    public boolean isIn(String options) {
        return options.contains(name());
    }
}
