package io.ringkv.cli.command.storage;

import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.OwnerOnlyFiles;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Folders in a directory of this machine, which only their owner can read. */
record DirectoryStorage(Path root) implements Storage {

    /** Follows a link such as {@code latest}, because an incremental backup needs the folders beside it. */
    static Folder ofFolder(Path given) {
        Path folder;
        try {
            folder = given.toRealPath();
        } catch (IOException reportedWhenItIsRead) {
            folder = given.toAbsolutePath().normalize();
        }
        Path parent = folder.getParent();
        return parent == null
                ? new Folder(new DirectoryStorage(folder), "")
                : new Folder(new DirectoryStorage(parent), String.valueOf(folder.getFileName()));
    }

    @Override
    public String addressOf(String folder) {
        return root.resolve(folder).toString();
    }

    @Override
    public List<String> folders() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root, Files::isDirectory)) {
            entries.forEach(folder -> names.add(String.valueOf(folder.getFileName())));
        }
        names.sort(null);
        return names;
    }

    @Override
    public boolean isLink(String folder) {
        return Files.isSymbolicLink(root.resolve(folder));
    }

    @Override
    public List<StoredFile> files(String folder) throws IOException {
        List<StoredFile> files = new ArrayList<>();
        if (Files.isDirectory(root.resolve(folder))) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(folder))) {
                for (Path path : entries) {
                    // Unlike Files, this does not throw for a file that a running backup has just
                    // deleted.
                    File file = path.toFile();
                    files.add(new StoredFile(
                            file.getName(),
                            file.length(),
                            Instant.ofEpochMilli(file.lastModified())));
                }
            }
        }
        return files;
    }

    @Override
    public InputStream open(String folder, String name) throws IOException {
        return Files.newInputStream(root.resolve(folder).resolve(name));
    }

    @Override
    public String begin(String folder) throws IOException {
        if (!Files.isDirectory(root)) {
            OwnerOnlyFiles.createDirectory(root);
        }
        OwnerOnlyFiles.createDirectory(root.resolve(folder + UNPUBLISHED));
        return folder + UNPUBLISHED;
    }

    @Override
    public NewFile create(String folder, String name) throws IOException {
        FileChannel channel = OwnerOnlyFiles.create(root.resolve(folder).resolve(name));
        return new NewFile() {
            @Override
            public void write(byte[] from, int offset, int length) throws IOException {
                for (ByteBuffer rest = ByteBuffer.wrap(from, offset, length);
                        rest.hasRemaining(); ) {
                    channel.write(rest);
                }
            }

            @Override
            public void finish() throws IOException {
                channel.force(true);
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    @Override
    public void publish(String begun, String folder) throws IOException {
        AtomicFile.syncDirectory(root.resolve(begun));
        Path unused = Files.move(root.resolve(begun), root.resolve(folder));
        AtomicFile.syncDirectory(root);
    }

    @Override
    public void delete(String folder, String name) throws IOException {
        Files.deleteIfExists(root.resolve(folder).resolve(name));
    }

    @Override
    public void deleteFolder(String folder, String lastFile) throws IOException {
        for (StoredFile file : files(folder)) {
            if (!file.name().equals(lastFile)) {
                delete(folder, file.name());
            }
        }
        delete(folder, lastFile);
        Files.deleteIfExists(root.resolve(folder));
    }

    @Override
    public void close() {
        // Nothing is open.
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
