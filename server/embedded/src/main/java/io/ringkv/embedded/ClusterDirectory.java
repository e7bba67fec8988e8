package io.ringkv.embedded;

import io.ringkv.runtime.process.DirectoryLock;
import io.ringkv.runtime.process.DirectoryTrees;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of an embedded cluster: the metadata, and a data directory for each node. Even a node in memory has one,
 * for its identity and its view.
 */
final class ClusterDirectory implements AutoCloseable {
    private static final String METADATA = "embedded-metadata";
    private static final String NODE_NAMES = "n[1-9]";
    private static final String OWN_NAMES =
            NODE_NAMES + "|" + METADATA + ".*|lock|lost\\+found|\\..*";

    private final Path root;

    /** Null for a temporary directory. */
    private final @Nullable DirectoryLock lock;

    private ClusterDirectory(Path root, @Nullable DirectoryLock lock) {
        this.root = root;
        this.lock = lock;
    }

    /** @param path null for a temporary directory */
    static ClusterDirectory open(@Nullable Path path, int nodes) throws IOException {
        if (path == null) {
            return new ClusterDirectory(Files.createTempDirectory("ringkv-embedded"), null);
        }
        Files.createDirectories(path);
        check(path, nodes);
        return new ClusterDirectory(path, DirectoryLock.acquire(path));
    }

    private static void check(Path path, int nodes) throws IOException {
        List<String> names;
        try (Stream<Path> entries = Files.list(path)) {
            names = entries.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
        }
        for (String name : names) {
            if (!name.matches(OWN_NAMES)) {
                throw new IOException(
                        path + " holds " + name
                                + ", which no embedded cluster has written; give it a directory of its own");
            }
        }
        long saved = names.stream().filter(name -> name.matches(NODE_NAMES)).count();
        if (saved > 0 && !names.contains(METADATA)) {
            throw new IOException(path + " holds nodes, but no file " + METADATA
                    + "; put that back, or use an empty directory");
        }
        if (saved > 0 && saved != nodes) {
            throw new IOException(path + " holds a cluster of " + saved
                    + " node(s); start it with nodes(" + saved + "), or use an empty directory");
        }
    }

    /** Returns null for a temporary directory. */
    @Nullable
    Path metadataFile() {
        return lock == null ? null : root.resolve(METADATA);
    }

    Path ofNode(int number) {
        return root.resolve("n" + number);
    }

    @Override
    public void close() throws IOException {
        if (lock == null) {
            DirectoryTrees.delete(root);
        } else {
            lock.close();
        }
    }
}
