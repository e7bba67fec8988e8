package io.ringkv.model.request;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.stream.Stream;

/** The subcommands of {@code BACKUP} with which a node feeds a live copy: a Redis that follows the cluster as a replica. */
public enum CopyStep {
    /** Takes the name of the target. Replies like {@code BACKUP BEGIN}; the other steps take the id of that backup. */
    FOLLOW,
    /** Returns the next Redis commands as a block, and the field {@link #AS_OF}. */
    CHANGES,
    /** Keeps the copy open while its snapshot is being loaded. */
    KEEP,
    UNFOLLOW,

    // Only nodes send the remaining steps, to primaries.
    /** Starts the next round, whose commands are a transaction. */
    ROUND,
    /** The first step of a round that all primaries start together, and whose number is {@code --pos}. */
    PREPARE,
    /** Pauses writes. */
    PAUSE,
    /** Freezes the rows, whose commands CHANGES then returns, and resumes writes. */
    CAPTURE,
    /** Resumes writes, because another primary has failed. */
    RESUME;

    /** The snapshot and the commands so far have every write that was acknowledged up to this many microseconds after FOLLOW. */
    public static final String AS_OF = "as-of-us";

    public boolean isOnlyForNodes() {
        return compareTo(ROUND) >= 0;
    }

    public Request.Builder request(String argument) {
        return Request.builder(Verb.BACKUP).argument(name()).argument(argument);
    }

    /** Returns null for another subcommand. */
    public static @Nullable CopyStep of(Request backup) {
        return Stream.of(values())
                .filter(step -> step.name().equalsIgnoreCase(backup.argument(0)))
                .findFirst()
                .orElse(null);
    }
}
