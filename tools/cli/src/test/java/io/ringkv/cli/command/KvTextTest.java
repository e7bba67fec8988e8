package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.ScriptedServer;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;

/** Piped input in the encodings and line ends that editors, other systems and spreadsheets produce. */
@Tag("thorough")
class KvTextTest extends InProcessKv {
    private static final String BOM = "\uFEFF";
    private static final String LINES = "PUT city Zürich\nput 北京 x y\n\nPUT a 1\n";
    private static final List<String> STORED = List.of("city=Zürich", "北京=x y", "a=1");

    private int exitCode;

    /** Runs the input, and returns the writes that the server received, as {@code key=value}. */
    private List<String> stored(byte[]... parts) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.write(part);
        }
        input = all.toByteArray();
        err.reset();
        try (ScriptedServer node = ScriptedServer.node(request -> Reply.ok().with("v", "3.1"))) {
            server = node.address().toString();
            exitCode = kv();
            return node.requests().stream().map(KvTextTest::describe).toList();
        }
    }

    private List<String> stored(String lines) throws IOException {
        return stored(lines.getBytes(UTF_8));
    }

    private static String describe(Request put) {
        return put.argument(0) + "=" + new String(put.requiredValue(), UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_byte_order_mark_selects_the_encoding(String charset) throws IOException {
        assertThat(stored((BOM + LINES).getBytes(Charset.forName(charset)))).isEqualTo(STORED);
        assertThat(err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void lf_crlf_and_cr_are_accepted_as_line_ends(String end) throws IOException {
        assertThat(stored(LINES.replace("\n", end))).isEqualTo(STORED);
        assertThat(err()).isEmpty();
    }

    @Test
    void files_with_boms_may_be_concatenated() throws IOException {
        assertThat(stored(BOM + "PUT a 1\n" + BOM + "PUT b 2\n")).containsExactly("a=1", "b=2");
    }

    @Test
    void leading_white_space_is_ignored_and_white_space_in_a_value_is_kept() throws IOException {
        assertThat(stored("\tPUT a 1\n\t\n \t \r\n\u00A0put b 2\n  # a comment\nPUT c \t3\t\n"))
                .containsExactly("a=1", "b=2", "c=\t3\t");
        assertThat(err()).isEmpty();
    }

    @Test
    void a_stray_carriage_return_is_reported() throws IOException {
        assertThat(stored("PUT a 1\n\rPUT b 2\nPUT c 3\n")).containsExactly("a=1", "c=3");
        assertThat(err()).contains("line 2: byte 1 of the line is a CR without LF");
    }

    /** Otherwise the text after the CR would be executed as a separate command. */
    @Test
    void a_carriage_return_within_the_first_line_does_not_split_it() throws IOException {
        assertThat(stored("PUT a 1\rPUT b 2\nPUT c 3\n")).doesNotContain("b=2").contains("c=3");
    }

    @Test
    void no_break_spaces_between_words_are_reported() throws IOException {
        assertThat(stored("PUT\u00A0k\u00A0v\nput\u00A0k\u00A0v\n")).isEmpty();
        assertThat(err().lines()).hasSize(2).allMatch(line -> line.contains("no-break spaces"));
    }

    @Test
    void utf_16_without_a_bom_is_reported() throws IOException {
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            assertThat(stored("PUT a 1\n".getBytes(charset))).isEmpty();
            assertThat(err())
                    .startsWith(
                            "kv: line 1: the line has a zero byte between its letters, as UTF-16")
                    .contains("save it as UTF-8");
            assertThat(exitCode).isEqualTo(ExitCode.USAGE);
        }
    }

    @Test
    void invalid_utf_8_is_reported_but_protocol_lines_are_sent_unchanged() throws IOException {
        stored("PUT a 1\nPUT city Zürich\nPUT town Tübingen\n".getBytes(ISO_8859_1));
        assertThat(exitCode).isZero();
        assertThat(err())
                .startsWith(
                        "kv: line 2: the line has the byte 0xFC, which is not UTF-8; in Latin-1")
                .contains("'ü'", "save it as UTF-8", "taken unchanged")
                .hasLineCount(1);
        assertThat(stored("put city Zürich\nput a 1\n".getBytes(ISO_8859_1)))
                .as("a kv subcommand must be valid UTF-8")
                .containsExactly("a=1");
        assertThat(err()).contains("line 1: the line has the byte 0xFC", "nothing was done for it");
    }

    @Test
    void the_bytes_of_a_block_are_data_whatever_they_are() throws IOException {
        byte[] value = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF, ' ', '\r', 0, (byte) 0xFC, '\n', '\t'
        };
        input = new byte[0];
        try (ScriptedServer node = ScriptedServer.node(request -> Reply.ok().with("v", "3.1"))) {
            server = node.address().toString();
            ByteArrayOutputStream lines = new ByteArrayOutputStream();
            lines.write((BOM + "PUT --length=" + value.length + " k\n").getBytes(UTF_8));
            lines.write(value);
            lines.write("\nPUT a 1\n".getBytes(UTF_8));
            input = lines.toByteArray();
            assertThat(kv()).as(err()).isZero();
            assertThat(node.requests())
                    .extracting(Request::requiredValue)
                    .containsExactly(value, "1".getBytes(UTF_8));
        }
    }

    @Test
    void a_line_that_is_too_long_is_refused_and_the_next_ones_are_run() throws IOException {
        String tooLong = "PUT long {\"text\": \"" + "x".repeat(200_000) + "\"}\n";
        assertThat(stored("PUT a 1\n" + tooLong + "PUT b 2\n" + tooLong.replace("\n", "")))
                .containsExactly("a=1", "b=2");
        assertThat(exitCode).isEqualTo(ExitCode.USAGE);
        assertThat(err().lines())
                .satisfiesExactly(
                        second -> assertThat(second)
                                .startsWith("kv: line 2: the line is longer than 131072"),
                        last -> assertThat(last)
                                .startsWith("kv: line 4: the line is longer than 131072"));
    }

    @Test
    void lines_skipped_after_a_block_of_unknown_length_are_reported() throws IOException {
        assertThat(stored("PUT a 1\nPUT --length=many k\nxyz\nPUT b 2\n")).containsExactly("a=1");
        assertThat(exitCode).isEqualTo(ExitCode.USAGE);
        assertThat(err())
                .contains("kv: line 2: the lines after it were not run: it announces a block")
                .hasLineCount(2);
    }
}
