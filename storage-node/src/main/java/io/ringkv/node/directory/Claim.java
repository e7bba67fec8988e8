package io.ringkv.node.directory;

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
public record Claim(
        @Nullable String nodeId,
        @Nullable String clusterId,
        boolean everyWriteSynced,
        @Nullable StoreKind store) {

    public Claim {
        checkWord("node id", nodeId);
        checkWord("cluster id", clusterId);
    }

    boolean memory() {
        return store == StoreKind.MEMORY;
    }

    static void checkWord(String what, @Nullable String word) {
        if (word != null && !word.matches("[A-Za-z0-9._:-]{1,128}")) {
            throw new IllegalArgumentException(
                    "the " + what + " '" + word + "' must be 1 to 128 letters, digits and . _ : -");
        }
    }
}
