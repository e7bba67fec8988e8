package io.ringkv.coordinator.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Truncates an entry that a power cut left incomplete, before Ratis opens the log. Ratis would report damage, because
 * preallocated zeros follow the entry. A sector of only zeros was never written, and neither was a tail of only zeros.
 * So neither this entry nor any later one was synced or acknowledged. Any other damage is left for Ratis to refuse.
 *
 * <p>A file is "RaftLog1" and entries of [length as a varint][bytes][checksum of both 4], up to the first zero.
 */
final class TornEntry {
    private static final String OPEN_FILE = "log_inprogress_";
    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    private static final int SECTOR_BYTES = 512;
    private static final int VARINT_BITS = 7;

    private final byte[] file;
    private final CRC32C crc = new CRC32C();

    private TornEntry(byte[] file) {
        this.file = file;
    }

    /** @param log the directory of one log */
    static void truncateIfTorn(Path log) throws IOException {
        Path entries = log.resolve("current");
        if (!Files.isDirectory(entries)) {
            return;
        }
        try (Stream<Path> files = Files.list(entries)) {
            List<Path> open = files.filter(
                            file -> file.getFileName().toString().startsWith(OPEN_FILE))
                    .toList();
            for (Path file : open) {
                byte[] bytes = Files.readAllBytes(file);
                int end = new TornEntry(bytes).end();
                if (end < bytes.length) {
                    truncate(file, end);
                }
            }
        }
    }

    private static void truncate(Path file, int end) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(end);
            channel.force(true);
        }
    }

    /** Returns the end of the synced entries, or the length of the file if Ratis has to check it. */
    private int end() throws IOException {
        int at = HEADER_BYTES;
        while (at < file.length) {
            int entryEnd = entryEnd(at);
            if (entryEnd < 0) {
                requireIntactLength(at);
                return isTorn(at) ? at : file.length;
            }
            at = entryEnd;
        }
        return file.length;
    }

    /** A wrong length can reach into the zeros, like that of a torn entry. With the right one, the checksum matches. */
    private void requireIntactLength(int from) throws IOException {
        for (int at = from; at < Math.min(file.length, from + Integer.BYTES); at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                file[at] ^= (byte) (1 << bit);
                boolean isComplete = entryEnd(from) > 0;
                file[at] ^= (byte) (1 << bit);
                if (isComplete) {
                    throw new IOException("the entry at offset " + from + " has a flipped bit");
                }
            }
        }
    }

    /** Returns the end of the entry that starts here; -1 if there is none or it is damaged. */
    private int entryEnd(int from) {
        int bytes = from + claimedBytes(from);
        int entryEnd = bytes + CHECKSUM_BYTES;
        if (file[from] == 0 || bytes < from || entryEnd > file.length || entryEnd < 0) {
            return -1;
        }
        crc.reset();
        crc.update(file, from, bytes - from);
        return ByteBuffer.wrap(file).getInt(bytes) == (int) crc.getValue() ? entryEnd : -1;
    }

    /** Returns the size of the length field plus the length that it states. */
    private int claimedBytes(int from) {
        int length = 0;
        for (int i = 0; i < Integer.BYTES + 1 && from + i < file.length; i++) {
            length |= (file[from + i] & 0x7f) << i * VARINT_BITS;
            if (file[from + i] >= 0) {
                return length + i + 1;
            }
        }
        return file.length;
    }

    /** Whether the entry is incomplete. No complete entry may lie between its start and the unwritten part. */
    private boolean isTorn(int from) {
        int unwritten = Math.min(trailingZerosStart(), unwrittenSector(from));
        boolean isOfThisEntry = file[from] == 0
                ? unwritten == from
                : unwritten < (long) from + claimedBytes(from) + CHECKSUM_BYTES;
        if (unwritten == file.length || !isOfThisEntry) {
            return false;
        }
        for (int at = from + 1; at < unwritten; at++) {
            if (entryEnd(at) > 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the start of the zeros at the end of the file. The first of them may still belong to a checksum. */
    private int trailingZerosStart() {
        int zeros = file.length;
        while (zeros > 0 && file[zeros - 1] == 0) {
            zeros--;
        }
        return Math.min(file.length, zeros + 1);
    }

    /** Returns the first sector that has only zeros from here on; the length of the file if there is none. */
    private int unwrittenSector(int from) {
        for (int begin = from; begin < file.length; begin = nextSector(begin)) {
            int end = Math.min(file.length, nextSector(begin));
            int at = begin;
            while (at < end && file[at] == 0) {
                at++;
            }
            if (at == end) {
                return begin;
            }
        }
        return file.length;
    }

    private static int nextSector(int at) {
        return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }
}
