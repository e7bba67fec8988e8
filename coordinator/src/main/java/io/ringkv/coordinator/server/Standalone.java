package io.ringkv.coordinator.server;

import io.ringkv.coordinator.log.RatisLog;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Refuses {@code --peers} for a coordinator that has run standalone. The members come from the log, so the option would
 * have no effect, and the operator would believe in a redundancy that the cluster lacks.
 */
final class Standalone {
    private Standalone() {}

    /** Marks the directory of a standalone start. Closes the directory if it refuses. */
    static void check(CoordinatorSettings settings, CoordinatorDirectory directory)
            throws IOException {
        Path dataDir = settings.listen().dataDir();
        if (settings.isStandalone()) {
            directory.standalone(!directory.hasLog() || RatisLog.savedMembers(dataDir) == 1);
        } else if (directory.standalone()
                && directory.hasLog()
                && RatisLog.savedMembers(dataDir) < 2) {
            directory.close();
            String id = settings.self().id();
            throw new IOException(id + " has run standalone with " + dataDir
                    + ", and --peers does not add coordinators to an existing cluster; nothing was"
                    + " changed. To keep its data: start " + id + " without --peers and the others"
                    + " with empty directories, run the kv coordinators add and kv set-replicas"
                    + " commands that kv status then shows, and restart " + id + " with --peers."
                    + " For a new cluster, give " + id + " an empty --data-dir");
        } else {
            directory.standalone(false);
        }
    }
}
