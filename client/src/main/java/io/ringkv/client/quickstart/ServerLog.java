package io.ringkv.client.quickstart;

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
    static List<String> end(Path log, long begin) {
        if (!Files.exists(log)) {
            return List.of();
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(Math.min(begin, file.length()), file.length() - BYTES_MAX);
            byte[] end = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(end);
            return new String(end, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> lastLines(Path log, int lines) {
        List<String> end = end(log, 0);
        return end.subList(Math.max(0, end.size() - lines), end.size());
    }
}
