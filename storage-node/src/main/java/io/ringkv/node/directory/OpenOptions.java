package io.ringkv.node.directory;

import io.ringkv.hashing.Shards;
import io.ringkv.node.store.StoreKind;

import org.jspecify.annotations.Nullable;

/**
 * The requirements of a process for the data directory that it opens.
 *
 * @param nodeId null to use the directory's id, or a new one
 * @param clusterId null if it is not known yet
 * @param everyWriteSynced each write will be synced before it is acknowledged
 * @param store the storage engine; a memory store gets a new data id at every start. Null for the engine that the
 *     directory already has, or the log store in a new directory
 */
public record OpenOptions(
        @Nullable String nodeId,
        @Nullable String clusterId,
        boolean everyWriteSynced,
        @Nullable StoreKind store) {

    public OpenOptions {
        checkId("node id", nodeId == null ? null : Shards.nodeOf(nodeId));
        checkId("cluster id", clusterId);
    }

    boolean memory() {
        return store == StoreKind.MEMORY;
    }

    static void checkId(String what, @Nullable String id) {
        if (id != null && !id.matches("[A-Za-z0-9._:-]{1,128}")) {
            throw new IllegalArgumentException(
                    "the " + what + " '" + id + "' must be 1 to 128 letters, digits and . _ : -");
        }
    }
}
