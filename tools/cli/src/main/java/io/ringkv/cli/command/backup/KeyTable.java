package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.output.Sizes;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.runtime.process.BackupJob;
import io.ringkv.runtime.process.FileProblem;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** A hash table from keys to numbers in a temporary file, so that the heap does not limit the size of a backup. */
final class KeyTable implements AutoCloseable {
    /** The value of a key that is not in the table. It cannot be stored. */
    static final long ABSENT = 0;

    /** Takes an entry. */
    @FunctionalInterface
    interface Visitor {
        void accept(KeyId key, long value) throws IOException;
    }

    private static final int ENTRY_BYTES = 3 * Long.BYTES;
    private static final int SEGMENT_ENTRIES = 1 << 24;
    private static final int ZEROS_BYTES = 1 << 16;

    private final FileChannel file;
    private final List<ByteBuffer> segments = new ArrayList<>();
    private final long capacity;

    KeyTable(long keysMax) {
        capacity = keysMax + keysMax / 2 + 1;
        Path directory = Path.of(System.getProperty(
                BackupJob.SCRATCH_PROPERTY, System.getProperty("java.io.tmpdir")));
        try {
            file = FileChannel.open(
                    Files.createTempFile(directory, "ringkv-keys", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            // A full disk would crash a write to a mapped hole.
            for (long at = 0; at < capacity * ENTRY_BYTES; ) {
                at += file.write(ByteBuffer.allocate(ZEROS_BYTES), at);
            }
            for (long first = 0; first < capacity; first += SEGMENT_ENTRIES) {
                segments.add(file.map(
                        FileChannel.MapMode.READ_WRITE,
                        first * ENTRY_BYTES,
                        Math.min(SEGMENT_ENTRIES, capacity - first) * ENTRY_BYTES));
            }
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "a temporary file of " + Sizes.text(capacity * ENTRY_BYTES)
                            + " cannot be written to " + directory + ": " + FileProblem.why(e)
                            + "; free some space, or set -Djava.io.tmpdir in KV_JAVA_OPTS");
        }
    }

    long get(KeyId key) {
        return word(find(key), 2);
    }

    void put(KeyId key, long value) {
        long entry = find(key);
        int at = offset(entry);
        segment(entry)
                .putLong(at, key.high())
                .putLong(at + Long.BYTES, key.low())
                .putLong(at + 2 * Long.BYTES, value);
    }

    void forEach(Visitor visitor) throws IOException {
        for (long entry = 0; entry < capacity; entry++) {
            if (word(entry, 2) != ABSENT) {
                visitor.accept(new KeyId(word(entry, 0), word(entry, 1)), word(entry, 2));
            }
        }
    }

    /** Returns the entry of the key, or else the empty one where it belongs. */
    private long find(KeyId key) {
        long entry = Long.remainderUnsigned(key.high(), capacity);
        while (word(entry, 2) != ABSENT
                && (word(entry, 0) != key.high() || word(entry, 1) != key.low())) {
            entry = (entry + 1) % capacity;
        }
        return entry;
    }

    private long word(long entry, int index) {
        return segment(entry).getLong(offset(entry) + index * Long.BYTES);
    }

    private ByteBuffer segment(long entry) {
        return segments.get((int) (entry / SEGMENT_ENTRIES));
    }

    private static int offset(long entry) {
        return (int) (entry % SEGMENT_ENTRIES) * ENTRY_BYTES;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
