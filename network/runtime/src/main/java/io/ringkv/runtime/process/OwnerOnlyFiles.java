package io.ringkv.runtime.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps the other users of the machine from reading RingKV's files, if the file system has POSIX permissions. */
public final class OwnerOnlyFiles {
    private static final String DIRECTORY = "rwx------";

    private OwnerOnlyFiles() {}

    /** Creates the directory for its owner, and missing parents as usual. One that exists keeps its permissions. */
    public static Path createDirectories(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent == null || Files.isDirectory(directory)) {
            return directory;
        }
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return Files.createDirectories(directory, attributes(directory, DIRECTORY));
    }

    /** Fails if the directory exists. */
    public static void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory, attributes(directory, DIRECTORY));
    }

    /** Opens a new file for writing. Fails if it exists. */
    public static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                ofFile(file));
    }

    /** Restricts those subdirectories that others may enter. A platform may have opened them to a group on purpose. */
    static void restrictSubdirectories(Path directory, Set<String> exempt) throws IOException {
        if (!isPosix(directory)) {
            return;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && !exempt.contains(entry.getFileName().toString())
                        && Files.getPosixFilePermissions(entry)
                                .contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    Files.setPosixFilePermissions(
                            entry, PosixFilePermissions.fromString(DIRECTORY));
                }
            }
        }
    }

    /** Returns the attributes with which to create this file. */
    static FileAttribute<?>[] ofFile(Path file) {
        return attributes(file, "rw-------");
    }

    private static FileAttribute<?>[] attributes(Path path, String permissions) {
        return isPosix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /** Does not query the FileStore, which cannot be found in a chroot. */
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
