package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.storage.Storage;
import io.ringkv.hashing.Digests;
import io.ringkv.runtime.process.FileProblem;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * One folder with a valid manifest. Each IOException of this class has a message for the user, which names the file.
 *
 * @param sha256 that of the manifest's file
 */
record StoredBackup(Storage storage, String folder, Manifest manifest, String sha256) {
    private static final int SMALL_FILE_BYTES_MAX = 64 << 20;

    /** Reads a file's content, or a part of it. */
    @FunctionalInterface
    interface Reader {
        void read(InputStream content) throws IOException;
    }

    /** Returns null if the folder has no manifest. */
    static @Nullable StoredBackup find(Storage storage, String folder) throws IOException {
        try {
            byte[] text = storage.read(folder, Manifest.NAME, SMALL_FILE_BYTES_MAX);
            return new StoredBackup(
                    storage,
                    folder,
                    Manifest.decode(new String(text, StandardCharsets.UTF_8)),
                    Digests.sha256Hex(text));
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw new IOException(
                    storage.addressOf(folder) + "/" + Manifest.NAME + " cannot be read: "
                            + FileProblem.why(e),
                    e);
        }
    }

    String address() {
        return storage.addressOf(folder);
    }

    /** Describes the files that are missing or have the wrong size, without reading any. */
    List<String> missingFiles() throws IOException {
        return missingFiles(storage, folder, manifest.files());
    }

    static List<String> missingFiles(
            Storage storage, String folder, List<Manifest.DataFile> expected) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        storage.files(folder).forEach(file -> sizes.put(file.name(), file.bytes()));
        List<String> problems = new ArrayList<>();
        for (Manifest.DataFile file : expected) {
            Long bytes = sizes.get(file.name());
            if (bytes == null || bytes != file.bytes()) {
                problems.add(storage.addressOf(folder) + "/" + file.name()
                        + (bytes == null
                                ? " is missing"
                                : " has " + bytes + " bytes instead of " + file.bytes()));
            }
        }
        return problems;
    }

    /** Reads a file, and then compares it with its checksum. The reader may thus have seen damaged bytes. */
    void read(Manifest.DataFile file, Reader reader) throws IOException {
        MessageDigest digest = Digests.sha256();
        String problem = null;
        try (InputStream in = new DigestInputStream(storage.open(folder, file.name()), digest)) {
            try {
                reader.read(new FilterInputStream(in) {
                    @Override
                    public void close() {
                        // The rest is still needed for the checksum.
                    }
                });
            } catch (IOException | IllegalArgumentException e) {
                problem = "cannot be read: " + e.getMessage();
            }
            in.transferTo(OutputStream.nullOutputStream());
            if (!HexFormat.of().formatHex(digest.digest()).equals(file.sha256())) {
                problem = "is damaged, or belongs to another backup";
            }
        } catch (IOException e) {
            problem = "cannot be read: " + FileProblem.why(e);
        }
        if (problem != null) {
            throw new IOException(address() + "/" + file.name() + " " + problem);
        }
    }

    /** Returns the file with the users, libraries and settings; null if the cluster had none. */
    byte @Nullable [] users() throws IOException {
        List<Manifest.DataFile> files = manifest.filesOf(Manifest.DataFile.USERS);
        if (files.isEmpty()) {
            return null;
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        read(files.get(0), in -> content.write(in.readNBytes(SMALL_FILE_BYTES_MAX)));
        return content.toByteArray();
    }
}
