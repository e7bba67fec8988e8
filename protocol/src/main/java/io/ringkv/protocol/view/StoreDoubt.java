package io.ringkv.protocol.view;

import org.jspecify.annotations.Nullable;

/**
 * Whether a node reports its store as suspect. A store is in no quorum for slots in which it may have lost acknowledged
 * writes.
 */
public enum StoreDoubt {
    NONE("whole"),
    /**
     * Only slots whose earlier replica sets include the node are suspect. The coordinator knows whether those sets
     * still count.
     */
    IN_EARLIER_LISTS("doubtful-before"),
    IN_PRESENT_LISTS("doubtful");

    private final String word;

    StoreDoubt(String word) {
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
    public static StoreDoubt of(@Nullable String word) {
        for (StoreDoubt doubt : values()) {
            if (doubt.word.equals(word)) {
                return doubt;
            }
        }
        return NONE;
    }
}
