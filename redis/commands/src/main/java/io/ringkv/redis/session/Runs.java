package io.ringkv.redis.session;

import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects the consecutive commands or verbs of one connection in a {@link RunAction}. */
final class Runs {
    private static final int BYTES_MAX = 64 << 10;

    /**
     * What has made the node split a run, such as an error, a slow command or spread slots, probably affects the next ones too. So this
     * many parts are sent alone for each one in that run.
     */
    private static final int ALONE_PER_SPLIT_PART = 16;

    private final ClientState client;
    private int partsAlone;

    // The open run
    private List<Action> parts = new ArrayList<>(0);
    private int database;
    private int partsMax;
    private int keyCount;
    private long bytes;

    Runs(ClientState client) {
        this.client = client;
    }

    /** Whether the client's settings allow runs. A run has no options, and one output for all its parts. */
    boolean areEnabled() {
        return client.sendsRuns()
                && (client.isStrict() || client.database() != 0 && !client.readOnly())
                && client.tracking() == null
                && !client.noTouch()
                && !client.isSilent();
    }

    boolean isOpen() {
        return !parts.isEmpty();
    }

    /** Whether a part of the open run may change this key, as its first one. */
    boolean writes(byte[] key) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).writes() && Arrays.equals(parts.get(i).key(), key)) {
                return true;
            }
        }
        return false;
    }

    /** Adds a part to the open run, or opens one. Returns whether there is room for another. */
    boolean add(Action part) {
        if (parts.isEmpty()) {
            partsAlone = Math.max(0, partsAlone - 1);
            partsMax = partsAlone > 0 ? 1 : client.runCommandsMax();
            database = client.database();
            keyCount = 0;
            bytes = 0;
        }
        parts.add(part);
        keyCount += part.keyCount();
        bytes += part.bytesAsPart();
        return parts.size() < partsMax && keyCount < RunAction.KEYS_MAX && bytes < BYTES_MAX;
    }

    /** Returns the request for the open run, or for its only part. */
    DataRequest close() {
        if (parts.size() == 1) {
            return RunAction.requestOf(parts.remove(0), database);
        }
        RunAction run = new RunAction(parts, database);
        parts = new ArrayList<>(parts.size());
        return run.toRequest();
    }

    void wasSplit(RunAction run) {
        partsAlone = ALONE_PER_SPLIT_PART * run.parts().size();
    }
}
