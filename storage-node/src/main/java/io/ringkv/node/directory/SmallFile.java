package io.ringkv.node.directory;

import io.ringkv.node.store.StoreErrors;
import io.ringkv.runtime.process.AtomicFile;

import java.io.IOException;
import java.nio.file.Path;

/** Atomically replaces a small file of the data directory. A failure is a StoreException, which stops the node. */
final class SmallFile {
    private SmallFile() {}

    static void write(Path file, byte[] bytes) {
        try {
            AtomicFile.write(file, bytes);
        } catch (IOException e) {
            throw StoreErrors.of("write the file", file, e);
        }
    }

    /** Writes a file that only its owner may read, where the file system supports permissions. */
    static void writeForOwner(Path file, byte[] bytes) {
        try {
            AtomicFile.writeForOwner(file, bytes);
        } catch (IOException e) {
            throw StoreErrors.of("write the file", file, e);
        }
    }
}
