package io.ringkv.model.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Whether a node reports its store as suspect. A store is in no quorum for slots in which it may have lost acknowledged
 * writes.
 */
public enum SuspectScope {
    NONE("whole"),
    /**
     * Only slots whose earlier replica sets include the node are suspect. The coordinator knows whether those sets
     * still count.
     */
    PRIOR_REPLICA_SETS("doubtful-before"),
    CURRENT_REPLICA_SETS("doubtful");

    private final String word;

    SuspectScope(String word) {
        this.word = word;
    }

    /** The value of {@code --store}. */
    public String word() {
        return word;
    }

    /**
     * Returns NONE for any other word. A store that reports nothing, or that it is empty, has lost no write that it
     * acknowledged.
     */
    public static SuspectScope of(@Nullable String word) {
        for (SuspectScope scope : values()) {
            if (scope.word.equals(word)) {
                return scope;
            }
        }
        return NONE;
    }
}
