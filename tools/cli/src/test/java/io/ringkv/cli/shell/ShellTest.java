package io.ringkv.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

class ShellTest {
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theHistoryFileIsReadableOnlyByItsOwner(@TempDir Path dir) throws IOException {
        Path history = Files.createFile(dir.resolve("history"));
        Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(Shell.prepare(history)).isTrue();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
    }

    @Test
    void onlyTheMalformedLinesOfAHistoryAreDropped(@TempDir Path dir) throws IOException {
        Path history = dir.resolve("history");
        Files.write(history, "\uFEFF1765000000000:get a\r\n1765000000001:get ".getBytes(UTF_8));
        Files.write(history, new byte[] {(byte) 0xC3, '\n'}, StandardOpenOption.APPEND);
        Files.writeString(history, "no time\n1765000000002:get 北京\n", StandardOpenOption.APPEND);
        assertThat(Shell.prepare(history)).isTrue();
        assertThat(history).hasContent("1765000000000:get a\n1765000000002:get 北京\n");
        LineReader reader = LineReaderBuilder.builder()
                .terminal(new DumbTerminal(
                        InputStream.nullInputStream(), new ByteArrayOutputStream()))
                .history(new SecretFilteringHistory())
                .variable(LineReader.HISTORY_FILE, history)
                .build();
        reader.getHistory().attach(reader);
        assertThat(reader.getHistory())
                .extracting(History.Entry::line)
                .containsExactly("get a", "get 北京");
        try (Stream<Path> left = Files.list(dir)) {
            assertThat(left).containsExactly(history);
        }
    }
}
