package io.ringkv.node.directory;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.port.StoreHealth;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Objects;

/**
 * Decides which process may open a data directory, and how healthy its store is. {@link DataDirectory} does the
 * writing.
 */
final class DirectoryRules {

    private DirectoryRules() {}

    /** Returns the identity to continue with; a new directory gets a new one. */
    static Identity admit(
            Path directory, @Nullable Identity found, OpenOptions options, StoreDirectory store) {
        if (found == null) {
            if (!store.isEmpty()) {
                throw new StoreException(
                        Kind.CORRUPT,
                        "the data directory " + directory
                                + " holds a store but no identity.properties, so the"
                                + " owner of its data is unknown; put that file back, or move "
                                + store.path()
                                + " away");
            }
            String nodeId = options.nodeId() == null ? RandomIds.nodeId() : options.nodeId();
            return new Identity(
                    options.clusterId(), nodeId, Identity.Generation.create(), neverUsed());
        }
        refuseAnotherNode(directory, found, options);
        if (options.clusterId() != null) {
            refuseAnotherCluster(found, options.clusterId());
        }
        if (options.memory() && !store.isEmpty()) {
            throw new StoreException(
                    Kind.IO,
                    "the data directory " + directory
                            + " holds a store on disk, which a memory store would"
                            + " make stale; give the memory store a directory of its own");
        }
        if (options.store() != null && !options.memory()) {
            store.refuseAnotherKind(options.store());
        }
        return found;
    }

    static StoreHealth checkHealth(Identity found, OpenOptions options, StoreDirectory store) {
        if (options.memory() || store.isEmpty()) {
            return StoreHealth.EMPTY;
        }
        store.refuseAnotherGeneration(found.generation().dataId());
        boolean keptAll = found.lastUse().keptAllWrites(store.uptime()) && !store.isDamaged();
        return keptAll && !found.generation().suspect() ? StoreHealth.INTACT : StoreHealth.SUSPECT;
    }

    /** Returns the identity to save before the node serves anything. */
    static Identity identityForStart(
            Identity found, OpenOptions options, StoreDirectory store, StoreHealth health) {
        Identity.Generation generation = health == StoreHealth.EMPTY
                ? Identity.Generation.create()
                : found.generation().withSuspect(health == StoreHealth.SUSPECT);
        String cluster = found.clusterId() == null ? options.clusterId() : found.clusterId();
        return new Identity(
                cluster,
                found.nodeId(),
                generation,
                new Identity.LastUse(store.uptime(), false, options.everyWriteSynced()));
    }

    static void refuseAnotherCluster(Identity identity, String clusterId) {
        String ownCluster = identity.clusterId();
        if (ownCluster != null && !Objects.equals(ownCluster, clusterId)) {
            throw new StoreException(
                    Kind.IO,
                    "node " + identity.nodeId() + " belongs to cluster " + ownCluster + ", not to "
                            + clusterId
                            + ": start it with that cluster's address, or with an empty data directory");
        }
    }

    private static void refuseAnotherNode(Path directory, Identity found, OpenOptions options) {
        if (options.nodeId() != null && !options.nodeId().equals(found.nodeId())) {
            throw new StoreException(
                    Kind.IO,
                    "the data directory " + directory + " belongs to node " + found.nodeId()
                            + ", not to "
                            + options.nodeId() + ": start it as " + found.nodeId()
                            + ", or with a directory of its own");
        }
    }

    private static Identity.LastUse neverUsed() {
        return new Identity.LastUse(Uptime.NONE, true, false);
    }
}
