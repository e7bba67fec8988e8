package io.ringkv.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Option values from the command line, variables and files, in the encodings that editors produce. */
class OptionSourcesTest {
    @TempDir
    Path temp;

    @Command(name = "kv test")
    private static final class Probe implements ServerCommand {
        @Mixin
        private final ListenOptions options = new ListenOptions();

        private ListenOptions.@Nullable Listen read;

        @Override
        public void check(Problems problems) {
            read = options.read(problems, 5000);
        }

        @Override
        public Running start(Consumer<Throwable> onFailure) {
            throw new IllegalStateException("the probe only parses options and is never started");
        }
    }

    private static ListenOptions.Listen read(Map<String, String> environment, String... args) {
        Probe probe = new Probe();
        assertThat(ServerMain.problems(probe, environment, args)).isEmpty();
        return Objects.requireNonNull(probe.read);
    }

    private static List<String> problems(Map<String, String> environment, String... args) {
        return ServerMain.problems(new Probe(), environment, args);
    }

    private String config(byte[] bytes) throws IOException {
        return "--config=" + Files.write(temp.resolve("f.properties"), bytes);
    }

    private String config(String text) throws IOException {
        return config(text.getBytes(UTF_8));
    }

    @Test
    void white_space_around_a_value_is_ignored() throws IOException {
        Path data = temp.resolve("data");
        for (String space : List.of(" ", "\t", "\u00A0", " \t ")) {
            String written = space + data + space;
            assertThat(read(Map.of(), config("data-dir=" + written + "\nport= 7\u00A0\n")))
                    .satisfies(listen -> assertThat(listen.port()).isEqualTo(7))
                    .satisfies(listen -> assertThat(listen.dataDir()).isEqualTo(data));
            assertThat(read(Map.of("KV_DATA_DIR", written)).dataDir()).isEqualTo(data);
            assertThat(read(Map.of(), "--data-dir=" + written).dataDir()).isEqualTo(data);
            assertThat(read(Map.of(), "--data-dir", written).dataDir()).isEqualTo(data);
        }
    }

    @Test
    void an_existing_store_under_the_unstripped_name_prevents_the_start() throws IOException {
        Path old = Files.createDirectories(temp.resolve("data "));
        assertThat(read(Map.of("KV_DATA_DIR", old.toString())).dataDir())
                .as("an empty directory is not a store")
                .isEqualTo(temp.resolve("data"));
        Files.writeString(old.resolve("identity.properties"), "id=n1\n");
        assertThat(problems(Map.of(), config("data-dir=" + old + "\n")))
                .singleElement()
                .asString()
                .contains("'" + old + "'", "'" + temp.resolve("data") + "'", "Move the files");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"d1\"|has quotes, which would be part of the value; leave them out: d1",
                "'d1'|has quotes",
                "d1   # the big disk|has a comment, which would be part of the value; put it on a line"
                        + " of its own, and write here only: d1",
                "~/d1|begins with ~, which only a shell replaces; write the whole path: /",
                "~bob/d1|begins with ~, which only a shell replaces; write the whole path",
                "# where the files go|has a comment",
                "\"d1|begins with a quote",
                "$(pwd)/d1|has $(pwd)/d1, which only a shell replaces",
                "$HOME/d1|has $HOME, which only a shell replaces",
                "${HOME}/d1|has ${HOME}, which only a shell replaces",
                "%APPDATA%/d1|has %APPDATA%, which only a shell replaces",
            })
    void unexpanded_shell_syntax_is_rejected(String value, String message) throws IOException {
        String file = config("data-dir=" + value + "\n");
        assertThat(problems(Map.of(), file))
                .singleElement()
                .asString()
                .startsWith(file + ": --data-dir=" + value)
                .contains(message);
        assertThat(problems(Map.of("KV_DATA_DIR", value)))
                .singleElement()
                .asString()
                .startsWith("KV_DATA_DIR: --data-dir=" + value)
                .contains(message);
        assertThat(problems(Map.of(), "--data-dir=" + value))
                .singleElement()
                .asString()
                .startsWith("--data-dir=" + value)
                .contains(message);
    }

    @Test
    void a_strange_name_that_exists_is_taken_literally() throws IOException {
        Path strange = Files.createDirectories(temp.resolve("box #1"));
        assertThat(read(Map.of(), config("data-dir=" + strange + "\n")).dataDir())
                .isEqualTo(strange);
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:\\kv\\data", "C:\\temp", "\\\\server\\share"})
    void a_backslash_that_would_get_lost_is_refused_with_its_line(String path) throws IOException {
        assertThat(problems(Map.of(), config("port=1\ndata-dir=" + path + "\n")))
                .singleElement()
                .asString()
                .contains("line 2 has \\", "whose backslash would get lost", "write it twice");
        assertThat(read(Map.of(), config("data-dir=" + path.replace("\\", "\\\\") + "\n"))
                        .dataDir())
                .isEqualTo(Path.of(path));
    }

    @Test
    void a_file_may_be_written_by_any_editor() throws IOException {
        String text = "port=7\r\ndata-dir=Zürich\r\n";
        for (byte[] bytes : List.of(
                ("\uFEFF" + text).getBytes(UTF_8),
                ("\uFEFF" + text).getBytes(UTF_16LE),
                text.replace("\r\n", "\r").getBytes(UTF_8))) {
            ListenOptions.Listen read = read(Map.of(), config(bytes));
            assertThat(read.port()).isEqualTo(7);
            assertThat(read.dataDir()).isEqualTo(Path.of("Zürich"));
        }
        assertThat(problems(Map.of(), config(text.getBytes(ISO_8859_1))))
                .singleElement()
                .asString()
                .contains("cannot be read: line 2 has the byte 0xFC", "save it as UTF-8");
    }

    @Test
    void a_secret_may_be_written_by_any_editor() throws IOException {
        Path secret = temp.resolve("secret");
        for (byte[] bytes : List.of(
                "open-sesame\u00A0\r\n".getBytes(UTF_8),
                "\uFEFFopen-sesame\n".getBytes(UTF_8),
                "\uFEFFopen-sesame\r\n".getBytes(UTF_16LE))) {
            Files.write(secret, bytes);
            assertThat(read(Map.of(), "--data-dir=d", "--secret-file=" + secret).secret())
                    .isEqualTo("open-sesame");
        }
        Files.write(secret, "öffne".getBytes(ISO_8859_1));
        assertThat(problems(Map.of(), "--data-dir=d", "--secret-file=" + secret))
                .singleElement()
                .asString()
                .contains("line 1 has the byte 0xF6", "save it as UTF-8");
    }

    @Test
    void empty_variables_and_kubernetes_service_variables_are_ignored() {
        Map<String, String> foreign =
                Map.of("KV_PORT", "tcp://10.96.12.7:5000", "KV_HOST", "", "KV_SECRET_FILE", " ");
        ListenOptions.Listen read = read(foreign, "--data-dir=d");
        assertThat(read.port()).isEqualTo(5000);
        assertThat(read.host()).isEqualTo("127.0.0.1");
        assertThat(read.serverSecret().isShared()).isTrue();
    }

    @Test
    void an_error_names_the_source_of_the_value() throws IOException {
        assertThat(problems(Map.of("KV_PORT", "http"), "--data-dir=d"))
                .containsExactly("KV_PORT: --port=http must be a number from 0 to 65535");
        String file = config("port=http\n");
        assertThat(problems(Map.of(), "--data-dir=d", file))
                .containsExactly(file + ": --port=http must be a number from 0 to 65535");
        assertThat(problems(Map.of("KV_CONFIG", "/nowhere"), "--data-dir=d"))
                .singleElement()
                .asString()
                .startsWith("KV_CONFIG: --config=/nowhere cannot be read");
        assertThat(problems(Map.of("KV_PORT", "http"), "--data-dir=d", "--port=ftp"))
                .containsExactly("--port=ftp must be a number from 0 to 65535");
    }
}
