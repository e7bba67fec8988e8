package io.ringkv.node.directory;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/**
 * The owner of a disk, and how its last process left it. {@link IdentityFile} defines the format.
 *
 * @param clusterId null until the node has joined a cluster
 */
record Identity(@Nullable String clusterId, String nodeId, Generation generation, LastUse lastUse) {

    /**
     * One generation of the disk. A new id is generated whenever the content of the previous generation is gone.
     *
     * @param suspect the store may have lost its newest writes and has not been brought in sync since
     * @param lastRegistered the incarnation that last registered with this disk; 0 for none
     * @param startedSince the later incarnations, each of which may have registered just before it was killed
     */
    record Generation(
            String dataId, boolean suspect, long lastRegistered, List<Long> startedSince) {
        /** Forgetting a start is safe: at worst, the disk is taken for an old copy. */
        private static final int STARTS_MAX = 32;

        static Generation create() {
            return new Generation(RandomIds.dataId(), false, 0, List.of());
        }

        Generation withSuspect(boolean isSuspect) {
            return new Generation(dataId, isSuspect, lastRegistered, startedSince);
        }

        Generation started(long incarnation) {
            return new Generation(
                    dataId,
                    suspect,
                    lastRegistered,
                    Stream.concat(Stream.of(incarnation), startedSince.stream())
                            .limit(STARTS_MAX)
                            .toList());
        }

        Generation registered(long incarnation) {
            return new Generation(dataId, suspect, incarnation, List.of());
        }
    }

    /**
     * How the last process used the directory. This determines whether the newest writes can be missing.
     *
     * @param uptime the boot and mount during which the directory was opened
     * @param cleanStop everything was synced before the process exited
     * @param everyWriteSynced each write was synced before it was acknowledged
     */
    record LastUse(Uptime uptime, boolean cleanStop, boolean everyWriteSynced) {

        /** Whether the store still has every acknowledged write. */
        boolean keptAllWrites(Uptime now) {
            return cleanStop || everyWriteSynced || uptime.lastsUntil(now);
        }
    }

    Identity with(Generation next) {
        return new Identity(clusterId, nodeId, next, lastUse);
    }

    Identity with(LastUse next) {
        return new Identity(clusterId, nodeId, generation, next);
    }

    Identity inCluster(String cluster) {
        return new Identity(cluster, nodeId, generation, lastUse);
    }
}
