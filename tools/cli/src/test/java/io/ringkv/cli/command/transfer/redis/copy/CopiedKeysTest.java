package io.ringkv.cli.command.transfer.redis.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.options.CommandException;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

class CopiedKeysTest {
    @TempDir
    private Path dir;

    private static List<String> all(CopiedKeys keys) {
        List<String> found = new ArrayList<>();
        keys.forEach((key, version) -> found.add(new String(key, UTF_8) + " " + version));
        return found;
    }

    @Test
    void halfAnEntryOfAnInterruptedLoadIsDropped() throws IOException {
        Path file = dir.resolve("new").resolve("list");
        try (CopiedKeys keys = CopiedKeys.open(file)) {
            keys.add("a".getBytes(UTF_8), new Version(3, 1));
            keys.add("b".getBytes(UTF_8), new Version(3, 2));
        }
        Files.write(file, new byte[] {0, 9, 'c'}, StandardOpenOption.APPEND);
        try (CopiedKeys keys = CopiedKeys.open(file)) {
            assertThat(keys.added()).isZero();
            keys.add("d".getBytes(UTF_8), new Version(3, 4));
            assertThat(all(keys)).containsExactly("a 3.1", "b 3.2", "d 3.4");
            keys.add("e".getBytes(UTF_8), new Version(3, 5));
            assertThat(all(keys)).containsExactly("a 3.1", "b 3.2", "d 3.4", "e 3.5");
            keys.clear();
            keys.add("f".getBytes(UTF_8), new Version(3, 6));
            assertThat(all(keys)).containsExactly("f 3.6");
        }
    }

    @Test
    void twoLoadsFromOneRedisCannotRunConcurrently() {
        Path file = dir.resolve("list");
        try (CopiedKeys first = CopiedKeys.open(file)) {
            assertThatThrownBy(() -> CopiedKeys.open(file))
                    .isInstanceOf(CommandException.class)
                    .hasMessageContaining("another kv load");
            assertThat(first.hasKeys()).isFalse();
        }
    }
}
