package io.ringkv.cli.shell;

import io.ringkv.runtime.text.NoTextException;
import io.ringkv.runtime.text.TextLines;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/**
 * Repairs the shell's history file, which has a timestamp before each line. A full disk, a kill or an editor may leave
 * malformed lines, and JLine would then load no history at all.
 */
final class HistoryLines {
    private HistoryLines() {}

    /** Removes the malformed lines, and keeps the others. */
    static void repair(Path history) throws IOException {
        byte[] found = Files.readAllBytes(history);
        byte[] good = wellFormedLines(history).getBytes(StandardCharsets.UTF_8);
        if (!Arrays.equals(found, good)) {
            Path repaired = Files.createTempFile(
                    history.toAbsolutePath().getParent(), history.getFileName() + ".", "");
            Files.write(repaired, good);
            Files.move(repaired, history, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static String wellFormedLines(Path history) throws IOException {
        StringBuilder good = new StringBuilder();
        try (TextLines lines = new TextLines(Files.newInputStream(history))) {
            boolean more = true;
            while (more) {
                try {
                    String line = lines.next();
                    more = line != null;
                    if (line != null && line.matches("[0-9]+:.*")) {
                        good.append(line).append('\n');
                    }
                } catch (NoTextException e) {
                    // Drop a line that ends within a multi-byte character. The next line is
                    // readable.
                }
            }
        }
        return good.toString();
    }
}
