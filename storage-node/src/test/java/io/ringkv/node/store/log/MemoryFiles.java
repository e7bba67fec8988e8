package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.Segment;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * An in-memory file system. It computes what would be on the disk after a crash of the process or of the machine, and
 * can simulate a full disk.
 */
final class MemoryFiles implements LogFiles {
    private static final int PAGE_BYTES = 512;

    int reads;
    long bytesRead;
    int openFiles;
    int renamedSegments;

    /** A read of any file fails if it includes this position. */
    long unreadableAt = -1;

    /** A file's content in the page cache, and its content that is durable on disk. */
    private static final class MemoryFileContent {
        private byte[] written = {};
        private byte[] synced = {};

        /** Whether the disk has dropped a write. Nothing after it becomes durable either. */
        private boolean hasFailed;

        /** Each page is as it was last synced, or as it was last written, or rarely torn between the two. */
        private MemoryFileContent afterPowerCut(SplittableRandom random) {
            MemoryFileContent survivor = new MemoryFileContent();
            boolean grew = written.length > synced.length && random.nextBoolean();
            int survivingLength = grew
                    ? synced.length + random.nextInt(written.length - synced.length + 1)
                    : synced.length;
            survivor.written = Arrays.copyOf(synced, survivingLength);
            for (int page = 0; !hasFailed && page < survivingLength; page += PAGE_BYTES) {
                if (random.nextBoolean()) {
                    int end =
                            Math.min(page + PAGE_BYTES, Math.min(survivingLength, written.length));
                    end -= random.nextInt(4) == 0 ? random.nextInt(PAGE_BYTES) : 0;
                    System.arraycopy(
                            written, page, survivor.written, page, Math.max(0, end - page));
                }
            }
            survivor.synced = survivor.written.clone();
            return survivor;
        }

        private MemoryFileContent copy() {
            MemoryFileContent copy = new MemoryFileContent();
            copy.written = written.clone();
            copy.synced = synced.clone();
            return copy;
        }
    }

    private final TreeMap<String, MemoryFileContent> names = new TreeMap<>();
    private final TreeMap<String, MemoryFileContent> syncedNames = new TreeMap<>();
    private Runnable beforeChange = () -> {};
    private Runnable beforeForce = () -> {};
    private Runnable beforeRead = () -> {};
    private long bytesLeft = Long.MAX_VALUE;

    /** Calls this before each change of a file or of the directory. */
    void beforeEachChange(Runnable call) {
        beforeChange = call;
    }

    /** Calls this when the sync of a file has begun, and has not yet looked for errors. */
    void beforeEachForce(Runnable call) {
        beforeForce = call;
    }

    void beforeEachRead(Runnable call) {
        beforeRead = call;
    }

    /** Drops all writes that are not synced. As in Linux, one sync of each open file reports that, and later ones succeed. */
    void failUnsyncedWrites() {
        for (MemoryFileContent content : names.values()) {
            content.hasFailed |= !Arrays.equals(content.written, content.synced);
        }
    }

    /** Accepts this many more bytes; after that, no write and no new file. */
    void fillUpAfter(long bytes) {
        bytesLeft = bytes;
    }

    MemoryFiles afterKill() {
        MemoryFiles survivor = new MemoryFiles();
        names.forEach((name, content) -> survivor.names.put(name, content.copy()));
        survivor.syncedNames.putAll(survivor.names);
        return survivor;
    }

    MemoryFiles afterPowerCut(SplittableRandom random) {
        MemoryFiles survivor = new MemoryFiles();
        // A file system's journal may lose its last changes, but none before a change that it
        // keeps.
        TreeMap<String, MemoryFileContent> there = random.nextBoolean() ? names : syncedNames;
        there.forEach((name, content) -> survivor.names.put(name, content.afterPowerCut(random)));
        survivor.syncedNames.putAll(survivor.names);
        return survivor;
    }

    private void allocate(long bytes) throws IOException {
        beforeChange.run();
        if (bytes > bytesLeft) {
            throw new IOException("No space left on device");
        }
        bytesLeft -= bytes;
    }

    private MemoryFileContent content(String name) throws FileNotFoundException {
        MemoryFileContent content = names.get(name);
        if (content == null) {
            throw new FileNotFoundException(name);
        }
        return content;
    }

    @Override
    public List<String> names() {
        return new ArrayList<>(names.keySet());
    }

    @Override
    public LogFile open(String name) throws IOException {
        return new OpenMemoryFile(content(name));
    }

    @Override
    public LogFile create(String name) throws IOException {
        allocate(1);
        MemoryFileContent content = new MemoryFileContent();
        names.put(name, content);
        return new OpenMemoryFile(content);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        allocate(0);
        names.put(to, content(from));
        names.remove(from);
        renamedSegments += Segment.numberOf(to) > 0 ? 1 : 0;
    }

    @Override
    public void delete(String name) throws IOException {
        allocate(0);
        names.remove(name);
    }

    @Override
    public long usableBytes() {
        return bytesLeft;
    }

    @Override
    public void sync() throws IOException {
        allocate(0);
        syncedNames.clear();
        syncedNames.putAll(names);
    }

    private final class OpenMemoryFile implements LogFile {
        private final MemoryFileContent content;
        private boolean hasSeenFailure;
        private boolean isClosed;

        private OpenMemoryFile(MemoryFileContent content) {
            this.content = content;
            this.hasSeenFailure = content.hasFailed;
            openFiles++;
        }

        @Override
        public void read(ByteBuffer into, long at) throws IOException {
            beforeRead.run();
            if (at <= unreadableAt && unreadableAt < at + into.remaining()) {
                throw new IOException("Input/output error");
            }
            int there = (int) Math.max(0, Math.min(into.remaining(), content.written.length - at));
            into.put(content.written, (int) Math.min(at, content.written.length), there);
            reads++;
            bytesRead += there;
        }

        @Override
        public void write(ByteBuffer from, long at) throws IOException {
            int end = (int) at + from.remaining();
            allocate(Math.max(0, end - content.written.length));
            if (end > content.written.length) {
                content.written = Arrays.copyOf(content.written, end);
            }
            from.get(content.written, (int) at, from.remaining());
        }

        @Override
        public long size() {
            return content.written.length;
        }

        @Override
        public void truncate(long size) throws IOException {
            allocate(0);
            content.written = Arrays.copyOf(content.written, (int) Math.min(size, size()));
            content.synced = Arrays.copyOf(
                    content.synced, Math.min(content.synced.length, content.written.length));
        }

        @Override
        public void force() throws IOException {
            allocate(0);
            byte[] covered = content.written.clone();
            byte[] syncedBefore = content.synced;
            beforeForce.run();
            if (isClosed) {
                throw new ClosedChannelException();
            }
            if (content.hasFailed && !hasSeenFailure) {
                hasSeenFailure = true;
                throw new IOException("Input/output error");
            }
            // A sync that has overtaken this one has covered more.
            if (!content.hasFailed && content.synced == syncedBefore) {
                content.synced = covered;
            }
        }

        @Override
        public void close() {
            openFiles -= isClosed ? 0 : 1;
            isClosed = true;
        }
    }
}
