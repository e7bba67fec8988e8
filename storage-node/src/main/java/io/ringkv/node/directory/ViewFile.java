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
 * The last view that the node has seen. With it, a node can serve before a coordinator responds. Format: [magic
 * 4][epoch 8][bytes] [checksum 4].
 */
final class ViewFile {

    private static final int MAGIC = 0x524b5631; // "RKV1"
    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;

    private final Path file;

    ViewFile(Path file) {
        this.file = file;
    }

    void save(SavedView view) {
        int checksumOffset = HEADER_BYTES + view.size();
        ByteBuffer buffer = ByteBuffer.allocate(checksumOffset + Integer.BYTES)
                .putInt(MAGIC)
                .putLong(view.epoch())
                .put(view.bytes());
        buffer.putInt(Checksums.of(buffer.array(), checksumOffset));
        SmallFile.write(file, buffer.array());
    }

    Optional<SavedView> load() {
        try {
            return Optional.of(decode(Files.readAllBytes(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw StoreErrors.of("read the last view", file, e);
        }
    }

    private SavedView decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int checksumOffset = bytes.length - Integer.BYTES;
        if (checksumOffset < HEADER_BYTES
                || buffer.getInt() != MAGIC
                || buffer.getInt(checksumOffset) != Checksums.of(bytes, checksumOffset)) {
            throw new StoreException(
                    Kind.CORRUPT,
                    "the view saved in " + file
                            + " is damaged; remove the file, and the node waits for a"
                            + " coordinator's view before it serves");
        }
        return new SavedView(
                buffer.getLong(), Arrays.copyOfRange(bytes, HEADER_BYTES, checksumOffset));
    }
}
