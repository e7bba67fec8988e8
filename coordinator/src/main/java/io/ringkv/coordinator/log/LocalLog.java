package io.ringkv.coordinator.log;

import io.ringkv.coordinator.port.LogEvents;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.AtomicFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The metadata log of a coordinator that never has peers. Unlike Ratis, it starts in milliseconds and needs no port. Its
 * file is replaced for each entry, on the event loop, which only a small cluster can afford:
 *
 * <pre>
 *   checksum of the rest 4 | format 1 | snapshot length 4 | snapshot before the entry | entry
 * </pre>
 */
public final class LocalLog implements MetadataLog {
    private static final byte FORMAT = 3;
    private static final int HEADER_BYTES = Integer.BYTES + 1 + Integer.BYTES;
    private static final String NO_PEERS = "an embedded cluster has exactly one coordinator";

    private final ServerLoop loop;
    private final LogGroup group;
    private final @Nullable Path file;

    /** For the event loop only. */
    private boolean isLeading;

    private boolean isEmpty = true;

    /** @param file null to keep nothing */
    public LocalLog(ServerLoop loop, Coordinator self, @Nullable Path file) {
        this.loop = loop;
        this.group = new LogGroup(self.id(), self.id(), List.of(self), List.of());
        this.file = file;
    }

    /** Delivers the saved state, and then leadership. The loop must be running. */
    public void start() throws IOException {
        if (file != null && Files.exists(file)) {
            restore(file);
        }
        notifyCore(core -> {
            isLeading = true;
            core.leading(loop.now(), true);
        });
    }

    private void restore(Path from) throws IOException {
        byte[] saved = Files.readAllBytes(from);
        ByteBuffer header = ByteBuffer.wrap(saved);
        if (saved.length < HEADER_BYTES || header.getInt() != checksum(saved)) {
            throw new IOException(from + " is damaged; restore the directory, or use an empty one");
        }
        if (header.get() != FORMAT) {
            throw new IOException(from + " was written by a newer version of RingKV");
        }
        int entryAt = HEADER_BYTES + header.getInt();
        notifyCore(core -> {
            if (entryAt > HEADER_BYTES) {
                core.restored(loop.now(), Arrays.copyOfRange(saved, HEADER_BYTES, entryAt));
            }
            isEmpty = false;
            core.committed(loop.now(), Arrays.copyOfRange(saved, entryAt, saved.length));
        });
    }

    @Override
    public void append(byte[] entry) {
        notifyCore(core -> {
            if (!isLeading) {
                core.appendFailed(loop.now());
                return;
            }
            if (file != null) {
                save(file, isEmpty ? new byte[0] : core.snapshot(), entry);
            }
            isEmpty = false;
            core.committed(loop.now(), entry);
        });
    }

    private static void save(Path to, byte[] snapshot, byte[] entry) {
        ByteBuffer content = ByteBuffer.allocate(HEADER_BYTES + snapshot.length + entry.length)
                .putInt(0)
                .put(FORMAT)
                .putInt(snapshot.length)
                .put(snapshot)
                .put(entry);
        try {
            AtomicFile.write(to, content.putInt(0, checksum(content.array())).array());
        } catch (IOException e) {
            throw new UncheckedIOException("the metadata cannot be saved in " + to, e);
        }
    }

    private static int checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content, Integer.BYTES, content.length - Integer.BYTES);
        return (int) crc.getValue();
    }

    private void notifyCore(Consumer<LogEvents> event) {
        loop.execute(actor -> event.accept((LogEvents) actor));
    }

    @Override
    public void add(long number, LogMember member) {
        notifyCore(core -> core.membersChanged(loop.now(), number, NO_PEERS));
    }

    @Override
    public void remove(long number, String id) {
        notifyCore(core -> core.membersChanged(loop.now(), number, NO_PEERS));
    }

    @Override
    public void transferLeadership() {
        // No other member can lead.
    }

    @Override
    public String id() {
        return "local";
    }

    @Override
    public LogGroup group() {
        return group;
    }
}
