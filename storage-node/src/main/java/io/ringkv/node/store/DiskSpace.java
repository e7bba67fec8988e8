package io.ringkv.node.store;

import io.ringkv.node.port.StoreException;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * The free space of a disk, and a ballast file. RocksDB cannot open on a full disk, so the ballast reserves space that
 * can be released.
 */
public final class DiskSpace {
    /** With less space, opening a store may fail halfway. */
    static final long SPACE_TO_OPEN_BYTES = 16L << 20;

    private static final int CHUNK_BYTES = 1 << 20;

    private final Path ballast;
    private final Path directory;

    public DiskSpace(Path directory) {
        this.directory = directory;
        this.ballast = directory.resolve("ballast");
    }

    /**
     * The use of the disk in bytes.
     *
     * @param used bytes in use by all programs, the ballast included
     * @param usable bytes that this user can still write
     * @param ballast bytes that can be released
     */
    public record DiskUsage(long used, long usable, long ballast) {
        private static final double FULL_ABOVE = 0.95;

        /** Puts are accepted again only a little below the limit, so that the state does not flap. */
        private static final double NOT_FULL_BELOW = FULL_ABOVE - 0.01;

        /**
         * Space for data that is still on its way to the disk when puts stop: write buffers, their logs, and the tables
         * that recovery makes of both.
         */
        private static final long HEADROOM_BYTES = 192L << 20;

        /** Returns 0 for an empty disk and 1 for a full one. */
        public double fraction() {
            return used + usable == 0 ? 1 : (double) used / (used + usable);
        }

        /**
         * Whether the node must refuse puts. At most half of a small disk is kept free, which may be less than the
         * store needs.
         *
         * @param wasFull the previous result
         */
        public boolean isFull(boolean wasFull) {
            return wasFull
                    ? spareBytes() < 0
                    : fraction() > FULL_ABOVE || usable + ballast < headroom();
        }

        /** Returns how much can be written without making the node refuse puts. It may be negative. */
        private long spareBytes() {
            return Math.min(
                    (long) (NOT_FULL_BELOW * (double) (used + usable)) - used,
                    usable + ballast - headroom() - headroom() / 8);
        }

        /** @param holdsKeys false for a memory store, which refuses no put because of the disk */
        public long spareBytesForIndexes(boolean holdsKeys) {
            return holdsKeys ? spareBytes() : usable - headroom();
        }

        /** Whether indexes may grow by existing keys. They stop early, since they buffer documents and need room to merge. */
        public boolean hasRoomForBackfills(boolean holdsKeys) {
            return spareBytesForIndexes(holdsKeys) > headroom() / 4;
        }

        private long headroom() {
            return Math.min(HEADROOM_BYTES, (used + usable) / 2);
        }
    }

    /**
     * Returns the disk usage. It uses {@link File}, because Java's other API first lists all file systems to find the
     * name of this one.
     */
    public DiskUsage usage() {
        File disk = directory.toFile();
        long total = disk.getTotalSpace();
        if (total == 0) {
            throw new StoreException(
                    StoreException.Kind.IO,
                    "cannot read the free space of the disk at " + directory
                            + ": the file system does not report it, or the directory is gone");
        }
        return new DiskUsage(total - disk.getFreeSpace(), disk.getUsableSpace(), ballastBytes());
    }

    public long ballastBytes() {
        try {
            return Files.exists(ballast) ? Files.size(ballast) : 0;
        } catch (IOException e) {
            throw StoreErrors.of("read the size of the ballast", ballast, e);
        }
    }

    /**
     * Creates the ballast if it is missing and the disk has twice its size left.
     *
     * @return whether the ballast exists now
     */
    public boolean ensureBallast(long bytes) {
        if (ballastBytes() >= bytes) {
            return true;
        }
        if (usage().usable() < 2 * bytes) {
            return false;
        }
        try {
            write(bytes);
            return true;
        } catch (IOException e) {
            releaseBallast();
            StoreException reason = StoreErrors.of("write the ballast", ballast, e);
            if (reason.kind() == StoreException.Kind.FULL) {
                return false;
            }
            throw reason;
        }
    }

    /** Deletes the ballast. Its space is the last reserve for opening the store and for deletes. */
    public boolean releaseBallast() {
        try {
            return Files.deleteIfExists(ballast);
        } catch (IOException e) {
            throw StoreErrors.of("remove the ballast", ballast, e);
        }
    }

    public void freeSpaceToOpen() {
        if (usage().usable() < SPACE_TO_OPEN_BYTES) {
            releaseBallast();
        }
    }

    /** Writes non-zero bytes, because some file systems allocate no space for zeros. */
    private void write(long bytes) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        Arrays.fill(chunk, (byte) 'b');
        try (FileChannel channel = FileChannel.open(
                ballast,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            for (long left = bytes; left > 0; left -= CHUNK_BYTES) {
                ByteBuffer part = ByteBuffer.wrap(chunk, 0, (int) Math.min(left, CHUNK_BYTES));
                while (part.hasRemaining()) {
                    channel.write(part);
                }
            }
            channel.force(true);
        }
    }
}
