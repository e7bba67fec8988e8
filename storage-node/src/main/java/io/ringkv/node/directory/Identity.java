package io.ringkv.node.directory;

import org.jspecify.annotations.Nullable;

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
     */
    record Generation(String dataId, boolean suspect, long lastRegistered) {

        static Generation create() {
            return new Generation(RandomIds.dataId(), false, 0);
        }

        Generation withSuspect(boolean isSuspect) {
            return new Generation(dataId, isSuspect, lastRegistered);
        }

        Generation registered(long incarnation) {
            return new Generation(dataId, suspect, incarnation);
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
