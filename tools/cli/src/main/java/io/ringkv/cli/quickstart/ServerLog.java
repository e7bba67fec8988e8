package io.ringkv.cli.quickstart;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the tail of a server's log. After months, the whole log may not fit in this process's memory. */
final class ServerLog {
    private static final int BYTES_MAX = 64 << 10;

    private ServerLog() {}

    /**
     * Returns the last lines. The first of them may be cut off.
     *
     * @param begin the number of bytes to skip at the beginning of the log
     */
    static List<String> tail(Path log, long begin) {
        if (!Files.exists(log)) {
            return List.of();
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(Math.min(begin, file.length()), file.length() - BYTES_MAX);
            byte[] tail = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(tail);
            return new String(tail, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> lastLines(Path log, int lines) {
        List<String> tail = tail(log, 0);
        return tail.subList(Math.max(0, tail.size() - lines), tail.size());
    }
}
