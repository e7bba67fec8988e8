package io.ringkv.node.directory;

import org.jspecify.annotations.Nullable;

/**
 * The owner of a disk, and how its last process left it. {@link IdentityFile} defines the format.
 *
 * @param clusterId null until the node has joined a cluster
 */
record Identity(@Nullable String clusterId, String nodeId, Life life, LastUse lastUse) {

    /**
     * One generation of the disk. A new id is generated whenever the content of the previous generation is gone.
     *
     * @param doubtful the store may have lost its newest writes and has not been brought in sync since
     * @param lastRegistered the incarnation that last registered with this disk; 0 for none
     */
    record Life(String dataId, boolean doubtful, long lastRegistered) {

        static Life begin() {
            return new Life(RandomIds.dataId(), false, 0);
        }

        Life withDoubt(boolean doubt) {
            return new Life(dataId, doubt, lastRegistered);
        }

        Life registered(long incarnation) {
            return new Life(dataId, doubtful, incarnation);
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
        boolean keptAll(Uptime now) {
            return cleanStop || everyWriteSynced || uptime.lastsUntil(now);
        }
    }

    Identity with(Life next) {
        return new Identity(clusterId, nodeId, next, lastUse);
    }

    Identity with(LastUse next) {
        return new Identity(clusterId, nodeId, life, next);
    }

    Identity inCluster(String cluster) {
        return new Identity(cluster, nodeId, life, lastUse);
    }
}
