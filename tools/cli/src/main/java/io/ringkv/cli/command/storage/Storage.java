package io.ringkv.cli.command.storage;

import io.ringkv.model.settings.BackupDestination;
import io.ringkv.options.CommandException;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A directory, or a prefix in a bucket, with one level of folders. If an object store fails as a whole, a method throws a
 * {@link CommandException}, so that an outage is not taken for a damaged file.
 */
public interface Storage extends AutoCloseable {
    /** Ends the name of a directory's folder until it is published. */
    String UNPUBLISHED = ".partial";

    record StoredFile(String name, long bytes, Instant modified) {}

    /** A folder, and the storage that it is in. */
    record Folder(Storage storage, String name) {}

    /** A new file. Closing it before {@link #finish} may leave a part of it, or nothing. */
    abstract class NewFile extends OutputStream {
        /** Makes the file durable. */
        public abstract void finish() throws IOException;

        @Override
        public final void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public abstract void write(byte[] from, int offset, int length) throws IOException;
    }

    /** @param environment has the endpoint and the credentials of an object store */
    static Storage at(String address, Map<String, String> environment) {
        if (address.startsWith(BackupDestination.S3)) {
            return new S3Storage(address, environment);
        }
        if (address.matches("(?s)[A-Za-z][A-Za-z0-9+]+://.*")) {
            throw CommandException.usage(address.substring(0, address.indexOf(':'))
                    + ":// is not supported; name a directory, or s3://bucket/prefix");
        }
        return new DirectoryStorage(Path.of(address));
    }

    /** Opens the storage that holds the folder at this address. */
    static Folder ofFolder(String address, Map<String, String> environment) {
        if (!address.contains("://")) {
            return DirectoryStorage.ofFolder(Path.of(address));
        }
        String trimmed = address.replaceFirst("/+$", "");
        int slash = trimmed.lastIndexOf('/');
        if (slash <= address.indexOf("://") + 2) {
            throw CommandException.usage(
                    "the address names no backup; add its name, which kv backup list shows, or --at");
        }
        return new Folder(
                at(trimmed.substring(0, slash), environment), trimmed.substring(slash + 1));
    }

    /** Returns the address of a folder, as users type it. */
    String addressOf(String folder);

    /** Returns the names of the folders, sorted. */
    List<String> folders() throws IOException;

    /** Whether the folder is a symbolic link, so that its files are elsewhere. */
    boolean isLink(String folder);

    /** Returns nothing for a folder that does not exist. */
    List<StoredFile> files(String folder) throws IOException;

    /** @throws NoSuchFileException if the file does not exist */
    InputStream open(String folder, String name) throws IOException;

    /** Starts a new folder, and returns the name that it has until it is published. */
    String begin(String folder) throws IOException;

    NewFile create(String folder, String name) throws IOException;

    /** Gives a folder that is complete its final name. */
    void publish(String begun, String folder) throws IOException;

    /** Deletes a file if it exists. */
    void delete(String folder, String name) throws IOException;

    /** Deletes a folder with all its files, and this one last. */
    void deleteFolder(String folder, String lastFile) throws IOException;

    default void write(String folder, String name, byte[] content) throws IOException {
        try (NewFile file = create(folder, name)) {
            file.write(content);
            file.finish();
        }
    }

    /** Reads a small file. */
    default byte[] read(String folder, String name, int bytesMax) throws IOException {
        try (InputStream in = open(folder, name)) {
            byte[] content = in.readNBytes(bytesMax);
            if (in.read() >= 0) {
                throw new IOException("it is longer than " + bytesMax + " bytes");
            }
            return content;
        }
    }

    @Override
    void close();
}
