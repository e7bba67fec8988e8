package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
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

    /** A read of any file fails if it includes this position. */
    long unreadableAt = -1;

    /** A file's content in the page cache, and its content that is durable on disk. */
    private static final class MemoryFileContent {
        private byte[] written = {};
        private byte[] synced = {};

        /** Each page is either as it was last synced, or as it was last written. */
        private MemoryFileContent afterPowerCut(SplittableRandom random) {
            MemoryFileContent survivor = new MemoryFileContent();
            boolean grew = written.length > synced.length && random.nextBoolean();
            int survivingLength = grew
                    ? synced.length + random.nextInt(written.length - synced.length + 1)
                    : synced.length;
            survivor.written = Arrays.copyOf(synced, survivingLength);
            for (int page = 0; page < survivingLength; page += PAGE_BYTES) {
                if (random.nextBoolean()) {
                    int end =
                            Math.min(page + PAGE_BYTES, Math.min(survivingLength, written.length));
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
    private long bytesLeft = Long.MAX_VALUE;

    /** Calls this before each change of a file or of the directory. */
    void beforeEachChange(Runnable call) {
        beforeChange = call;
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

        private OpenMemoryFile(MemoryFileContent content) {
            this.content = content;
        }

        @Override
        public void read(ByteBuffer into, long at) throws IOException {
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
        public void force() throws IOException {
            allocate(0);
            content.synced = content.written.clone();
        }

        @Override
        public void close() {}
    }
}
