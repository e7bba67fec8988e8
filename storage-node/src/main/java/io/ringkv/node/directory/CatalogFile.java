package io.ringkv.node.directory;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.store.Checksums;
import io.ringkv.node.store.StoreErrors;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The users that the node enforces before a coordinator responds. The file has password hashes, so only its owner may
 * read it. Format: [checksum 4][bytes].
 */
final class CatalogFile {
    private final Path file;

    CatalogFile(Path file) {
        this.file = file;
    }

    void save(byte[] users) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + users.length)
                .putInt(Checksums.of(users, users.length))
                .put(users);
        SmallFile.writeForOwner(file, bytes.array());
    }

    Optional<byte[]> load() {
        try {
            byte[] bytes = Files.readAllBytes(file);
            byte[] users = Arrays.copyOfRange(bytes, Math.min(bytes.length, 4), bytes.length);
            if (bytes.length < Integer.BYTES
                    || ByteBuffer.wrap(bytes).getInt() != Checksums.of(users, users.length)) {
                throw new StoreException(
                        Kind.CORRUPT,
                        "the users saved in " + file + " are damaged. Remove the file while a"
                                + " coordinator runs, which sends them again; until then this node admits"
                                + " nobody");
            }
            return Optional.of(users);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw StoreErrors.of("read the users", file, e);
        }
    }
}
