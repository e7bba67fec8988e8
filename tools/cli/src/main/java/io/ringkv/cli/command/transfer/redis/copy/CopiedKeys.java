package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.record.Version;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.OwnerOnlyFiles;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.BiConsumer;

/**
 * The keys that were copied, each with the version that RingKV assigned, in a per-user cache file. A key that is gone
 * in Redis is deleted only at that version, so a later write by another client stays.
 *
 * <pre>
 *   length of the key 2 | key | term 8 | sequence 8
 * </pre>
 */
public final class CopiedKeys implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int ENTRY_OVERHEAD_BYTES = Short.BYTES + 2 * Long.BYTES;

    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer writeBuffer = ByteBuffer.allocate(BUFFER_BYTES);

    private long added;

    private CopiedKeys(Path file) throws IOException {
        this.file = file;
        channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Opens or creates the list. A partial entry left by an interrupted load is truncated. */
    public static CopiedKeys open(Path file) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            CopiedKeys keys = new CopiedKeys(file);
            keys.lock();
            if (OwnerOnlyFiles.isPosix(file)) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
            long validBytes = keys.read((key, version) -> {});
            keys.channel.truncate(validBytes).position(validBytes);
            return keys;
        } catch (IOException e) {
            throw problem(file, e);
        }
    }

    private void lock() throws IOException {
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            channel.close();
            throw new CommandException(
                    ExitCode.BUSY, "another kv load is copying this Redis; wait until it ends");
        }
    }

    private static CommandException problem(Path file, IOException cause) {
        return new CommandException(
                ExitCode.REJECTED,
                "the list of copied keys, " + file + ", cannot be used: " + FileProblem.why(cause)
                        + "; set XDG_CACHE_HOME to a directory with space for it");
    }

    synchronized void add(byte[] key, Version version) {
        if (writeBuffer.remaining() < key.length + ENTRY_OVERHEAD_BYTES) {
            flush();
        }
        writeBuffer.putShort((short) key.length).put(key);
        writeBuffer.putLong(version.term()).putLong(version.sequence());
        added++;
    }

    /** Returns how many keys were added since the list was opened. */
    public synchronized long added() {
        return added;
    }

    /** Removes all keys; called when the cluster is empty. */
    void clear() {
        flush();
        try {
            channel.truncate(0).position(0);
        } catch (IOException e) {
            throw problem(file, e);
        }
    }

    /** Whether the list has any key, from this load or an earlier one. */
    public boolean hasKeys() {
        flush();
        try {
            return channel.size() > 0;
        } catch (IOException e) {
            throw problem(file, e);
        }
    }

    public synchronized void flush() {
        writeBuffer.flip();
        try {
            while (writeBuffer.hasRemaining()) {
                channel.write(writeBuffer);
            }
        } catch (IOException e) {
            throw problem(file, e);
        } finally {
            writeBuffer.clear();
        }
    }

    /** Visits all entries in order. A key that was copied more than once appears again with its newer version. */
    void forEach(BiConsumer<byte[], Version> consumer) {
        flush();
        try {
            read(consumer);
        } catch (IOException e) {
            throw problem(file, e);
        }
    }

    /** Reads all complete entries, and returns their total size. */
    private long read(BiConsumer<byte[], Version> consumer) throws IOException {
        long validBytes = 0;
        channel.position(0);
        DataInputStream in = new DataInputStream(
                new BufferedInputStream(Channels.newInputStream(channel), BUFFER_BYTES));
        try {
            while (true) {
                byte[] key = new byte[in.readUnsignedShort()];
                in.readFully(key);
                Version version = new Version(in.readLong(), in.readLong());
                validBytes += key.length + ENTRY_OVERHEAD_BYTES;
                consumer.accept(key, version);
            }
        } catch (EOFException end) {
            return validBytes;
        }
    }

    @Override
    public void close() {
        flush();
        try {
            channel.close();
        } catch (IOException e) {
            throw problem(file, e);
        }
    }
}
