package io.ringkv.node.core.execution.read;

import io.ringkv.protocol.view.Assignment;

import org.jspecify.annotations.Nullable;

/**
 * Caches whether assignments are confirmed, during one pass over many reads. There are many slots and few assignments,
 * and slots with the same assignment have the same followers.
 */
final class ConfirmationCache {
    private static final int CAPACITY = 8;

    private final @Nullable Assignment[] assignments = new @Nullable Assignment[CAPACITY];
    private final boolean[] confirmed = new boolean[CAPACITY];
    private int next;

    /** Clears the cache before the next pass. */
    void clear() {
        for (int i = 0; i < CAPACITY && assignments[i] != null; i++) {
            assignments[i] = null;
        }
        next = 0;
    }

    /** Returns the cached result; null if there is none yet. */
    @SuppressWarnings("ReferenceEquality") // All slots of an assignment share the object.
    @Nullable
    Boolean of(Assignment assignment) {
        for (int i = 0; i < CAPACITY && assignments[i] != null; i++) {
            if (assignments[i] == assignment) {
                return confirmed[i];
            }
        }
        return null;
    }

    void add(Assignment assignment, boolean isConfirmed) {
        assignments[next] = assignment;
        confirmed[next] = isConfirmed;
        next = (next + 1) % CAPACITY;
    }
}
