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

    /** A file's content in the page cache, and its content that is durable on disk. */
    private static final class Text {
        private byte[] written = {};
        private byte[] synced = {};

        /** Each page is either as it was last synced, or as it was last written. */
        private Text afterPowerCut(SplittableRandom random) {
            Text left = new Text();
            boolean grew = written.length > synced.length && random.nextBoolean();
            int longest = grew
                    ? synced.length + random.nextInt(written.length - synced.length + 1)
                    : synced.length;
            left.written = Arrays.copyOf(synced, longest);
            for (int page = 0; page < longest; page += PAGE_BYTES) {
                if (random.nextBoolean()) {
                    int end = Math.min(page + PAGE_BYTES, Math.min(longest, written.length));
                    System.arraycopy(written, page, left.written, page, Math.max(0, end - page));
                }
            }
            left.synced = left.written.clone();
            return left;
        }

        private Text copy() {
            Text copy = new Text();
            copy.written = written.clone();
            copy.synced = synced.clone();
            return copy;
        }
    }

    private final TreeMap<String, Text> names = new TreeMap<>();
    private final TreeMap<String, Text> syncedNames = new TreeMap<>();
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
        MemoryFiles left = new MemoryFiles();
        names.forEach((name, text) -> left.names.put(name, text.copy()));
        left.syncedNames.putAll(left.names);
        return left;
    }

    MemoryFiles afterPowerCut(SplittableRandom random) {
        MemoryFiles left = new MemoryFiles();
        // A file system's journal may lose its last changes, but none before a change that it
        // keeps.
        TreeMap<String, Text> there = random.nextBoolean() ? names : syncedNames;
        there.forEach((name, text) -> left.names.put(name, text.afterPowerCut(random)));
        left.syncedNames.putAll(left.names);
        return left;
    }

    private void take(long bytes) throws IOException {
        beforeChange.run();
        if (bytes > bytesLeft) {
            throw new IOException("No space left on device");
        }
        bytesLeft -= bytes;
    }

    private Text text(String name) throws FileNotFoundException {
        Text text = names.get(name);
        if (text == null) {
            throw new FileNotFoundException(name);
        }
        return text;
    }

    @Override
    public List<String> names() {
        return new ArrayList<>(names.keySet());
    }

    @Override
    public LogFile open(String name) throws IOException {
        return new Open(text(name));
    }

    @Override
    public LogFile create(String name) throws IOException {
        take(1);
        Text text = new Text();
        names.put(name, text);
        return new Open(text);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        take(0);
        names.put(to, text(from));
        names.remove(from);
    }

    @Override
    public void delete(String name) throws IOException {
        take(0);
        names.remove(name);
    }

    @Override
    public long usableBytes() {
        return bytesLeft;
    }

    @Override
    public void sync() throws IOException {
        take(0);
        syncedNames.clear();
        syncedNames.putAll(names);
    }

    private final class Open implements LogFile {
        private final Text text;

        private Open(Text text) {
            this.text = text;
        }

        @Override
        public void read(ByteBuffer into, long at) {
            int there = (int) Math.max(0, Math.min(into.remaining(), text.written.length - at));
            into.put(text.written, (int) Math.min(at, text.written.length), there);
        }

        @Override
        public void write(ByteBuffer from, long at) throws IOException {
            int end = (int) at + from.remaining();
            take(Math.max(0, end - text.written.length));
            if (end > text.written.length) {
                text.written = Arrays.copyOf(text.written, end);
            }
            from.get(text.written, (int) at, from.remaining());
        }

        @Override
        public long size() {
            return text.written.length;
        }

        @Override
        public void force() throws IOException {
            take(0);
            text.synced = text.written.clone();
        }

        @Override
        public void close() {}
    }
}
