package io.ringkv.coordinator.log;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Syncs a snapshot from another member, before Ratis drops the log that it replaces. */
final class ReceivedSnapshot {

    private ReceivedSnapshot() {}

    /** Syncs all files below a directory and their directory entries. A missing directory is ignored. */
    static void sync(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        List<Path> all;
        try (Stream<Path> below = Files.walk(directory)) {
            all = below.toList();
        }
        for (Path path : all) {
            boolean isFile = Files.isRegularFile(path);
            // Windows cannot sync directories.
            if (isFile || File.separatorChar == '/') {
                try (FileChannel channel = FileChannel.open(
                        path, isFile ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
                    channel.force(true);
                }
            }
        }
    }
}
