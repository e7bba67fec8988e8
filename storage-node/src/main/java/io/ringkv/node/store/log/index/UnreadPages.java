package io.ringkv.node.store.log.index;

/**
 * Pages that startup leaves in the file of the saved index. Each is read at its first use. Until then, a directory
 * refers to it as {@code -1 - its number in the file}.
 */
public interface UnreadPages {
    /** For an index that has all of its pages. */
    UnreadPages NONE = number -> {
        throw new IllegalStateException("there is no unread page " + number);
    };

    /** Reads a page into the index's memory, and returns its number there. */
    int read(int number);
}
