package io.ringkv.node.store.rocksdb;

import io.ringkv.node.store.StoreErrors;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Checks RocksDB's write-ahead logs before RocksDB opens them. RocksDB keeps the writes before the first damaged one
 * and silently drops the rest. The scan finds out beforehand whether any writes would be dropped, and whether they had
 * been synced. RocksDB also hangs on records that seem to come from a recycled log file, and a single flipped bit can
 * produce one.
 *
 * <p>A log consists of blocks of 32 KiB. A block consists of records [checksum 4][length 2][type 1][bytes] in little
 * endian, and no record crosses a block. A write is one or several records, and its bytes start with [sequence number
 * of its first change 8][changes 4].
 */
public final class LogScan {

    private static final Pattern NAME = Pattern.compile("[0-9]+\\.log");
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int LENGTH_AT = 4;
    private static final int TYPE_AT = 6;
    private static final int WRITE_HEADER_BYTES = 12;

    private static final int NO_RECORD = 0;
    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;
    private static final List<Integer> RECYCLED = List.of(5, 6, 7, 8, 11, 131);

    private final CRC32C crc = new CRC32C();
    private final ByteBuffer block =
            ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final ByteBuffer writeHeader =
            ByteBuffer.allocate(WRITE_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private boolean inWrite;
    private boolean hasSkippedData;
    private long nextSequence;
    private long firstAfterHole;
    /** Logs that have no write from before the hole. */
    private final List<Path> logsAfterHole = new ArrayList<>();

    private @Nullable Path hangingLog;
    private long hangingAt;

    private LogScan() {}

    /** Returns the log's number. Names have leading zeros only up to a million, so they do not sort by text. */
    private static long number(Path log) {
        String name = log.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('.')));
    }

    public static LogScan of(Path directory) {
        LogScan scan = new LogScan();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path log : files.filter(
                            file -> NAME.matcher(file.getFileName().toString()).matches())
                    .sorted(Comparator.comparingLong(LogScan::number))
                    .toList()) {
                scan.read(log);
            }
        } catch (IOException e) {
            throw StoreErrors.of("read the log", directory, e);
        }
        return scan;
    }

    /** Whether a write is missing before a later write. */
    public boolean hasHole() {
        return firstAfterHole > 0;
    }

    /** Whether a synced change is missing according to the logs. Logs without any write prove nothing. */
    boolean lacksSynced(long synced) {
        return nextSequence > 0 && lastSequence() < synced
                || hasHole() && firstAfterHole <= synced + 1;
    }

    /** Returns the number of the last change before the first hole; 0 if the logs have none. */
    long lastSequence() {
        return Math.max(0, nextSequence - 1);
    }

    /**
     * Removes the records on which RocksDB would hang, and the logs after a hole. RocksDB itself drops those logs only
     * if the log before them is torn. It does not notice a hole after a log that ends with a complete write.
     */
    void truncateDamagedLogs() throws IOException {
        if (hangingLog != null) {
            truncate(hangingLog, hangingAt);
        }
        for (Path log : logsAfterHole) {
            truncate(log, 0);
        }
    }

    private static void truncate(Path log, long end) throws IOException {
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.truncate(end);
            channel.force(true);
        }
    }

    private void read(Path log) throws IOException {
        long before = nextSequence;
        inWrite = false;
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.READ)) {
            for (long at = 0; at < channel.size(); at += BLOCK_BYTES) {
                block.clear();
                while (block.hasRemaining() && channel.read(block, at + block.position()) > 0) {
                    // The last block may be short.
                }
                readBlock(log, at, block.flip().limit());
            }
        }
        hasSkippedData |= nextSequence == before;
        if (hasHole() && nextSequence == before) {
            logsAfterHole.add(log);
        }
    }

    /** Reads one block. After a damaged record, the rest of its block cannot be told from garbage. */
    private void readBlock(Path log, long blockAt, int end) {
        int at = 0;
        while (at + HEADER_BYTES <= end) {
            int type = Byte.toUnsignedInt(block.get(at + TYPE_AT));
            int length = Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
            if (RECYCLED.contains(type) && hangingLog == null) {
                hangingLog = log;
                hangingAt = blockAt + at;
            }
            int recordEnd = at + HEADER_BYTES + length;
            if (type == NO_RECORD || recordEnd > end || !checksumMatches(at, length)) {
                inWrite = false;
                hasSkippedData = true;
                return;
            }
            addRecord(type, at + HEADER_BYTES, length);
            at = recordEnd;
        }
    }

    /**
     * Whether the record matches its checksum. The checksum covers type and bytes; RocksDB stores it rotated by 15 bits
     * and increased by a constant.
     */
    private boolean checksumMatches(int at, int length) {
        crc.reset();
        crc.update(block.array(), at + TYPE_AT, length + 1);
        return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8 == block.getInt(at);
    }

    private void addRecord(int type, int from, int length) {
        if (type == FULL || type == FIRST) {
            inWrite = true;
            writeHeader.clear();
        }
        if (!inWrite || type > LAST) {
            return;
        }
        writeHeader.put(block.array(), from, Math.min(length, writeHeader.remaining()));
        if (type == FULL || type == LAST) {
            inWrite = false;
            onWrite(writeHeader.getLong(0), writeHeader.getInt(Long.BYTES));
        }
    }

    private void onWrite(long number, int changes) {
        if (hasHole()) {
            return;
        }
        if (nextSequence == 0 ? hasSkippedData : number != nextSequence) {
            firstAfterHole = number;
        } else {
            nextSequence = number + changes;
        }
    }
}
