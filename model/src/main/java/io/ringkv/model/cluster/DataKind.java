package io.ringkv.model.cluster;

import java.util.function.Function;

/**
 * The inventory of what a cluster holds, in the order in which it is copied. Each load, export, backup, restore and live copy
 * has a switch expression over it, so a new kind does not compile until all of them carry it or say why they do not.
 */
public enum DataKind {
    LIBRARIES,
    /** The definitions of search indexes, with their aliases. */
    INDEXES,
    /** Those of all databases, with their expiry times. */
    KEYS,
    /** They follow the keys, because a memory limit could evict those. */
    SETTINGS,
    /** They come last, because they may take away the permissions of a restore. */
    USERS;

    /** The step for a kind that does not belong into a copy. */
    public static final Runnable SKIP = () -> {};

    /** Runs the step of each kind. */
    public static void forEach(Function<DataKind, Runnable> steps) {
        for (DataKind kind : values()) {
            steps.apply(kind).run();
        }
    }
}
