package io.ringkv.redis.state;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The progress of {@code SAVE} and {@code BGSAVE} on a server that has taken the place of a Redis, and so writes an RDB file. The
 * event loops ask for saves, which are numbered from 1, and another thread makes them one at a time.
 */
public final class SnapshotSaves {
    private final Map<String, String> parameters = new TreeMap<>();
    private @Nullable SavePoints chosenPoints;
    private boolean hasFile;
    private long requested;
    private long begun;
    private long ended;
    private long savedAtMs;
    private String error = "";

    public synchronized void enable(String dir, String fileName, boolean fileExists) {
        hasFile = fileExists;
        parameters.put("dir", dir);
        parameters.put("dbfilename", fileName);
    }

    public synchronized boolean isEnabled() {
        return !parameters.isEmpty();
    }

    /** Returns what {@code CONFIG GET} says about the file. */
    public synchronized Map<String, String> parameters() {
        Map<String, String> all = new TreeMap<>(parameters);
        all.put("save", savePoints().text());
        return Collections.unmodifiableMap(all);
    }

    public synchronized void choose(SavePoints points) {
        chosenPoints = points;
    }

    /** Without a choice, the save points of Redis only keep an existing file from going stale. */
    public synchronized SavePoints savePoints() {
        if (chosenPoints != null && isEnabled()) {
            return chosenPoints;
        }
        return hasFile ? SavePoints.OF_REDIS : SavePoints.NONE;
    }

    /** Returns the number of a save that has not begun yet, and so will have every write so far. */
    public synchronized long request() {
        requested = begun + 1;
        return requested;
    }

    /** Returns false if no save is wanted. */
    public synchronized boolean tryBegin() {
        boolean isWanted = begun < requested;
        begun = requested;
        return isWanted;
    }

    public synchronized void succeed(long nowMs) {
        ended = begun;
        hasFile = true;
        savedAtMs = nowMs;
        error = "";
    }

    public synchronized void fail(String why) {
        ended = begun;
        error = why;
    }

    public synchronized boolean hasEnded(long number) {
        return ended >= number;
    }

    public synchronized boolean isInProgress() {
        return !hasEnded(requested);
    }

    /** Returns 0 if this process has saved nothing. */
    public synchronized long savedAtMs() {
        return savedAtMs;
    }

    /** Returns why the last save has failed; empty if it has not. */
    public synchronized String error() {
        return error;
    }
}
