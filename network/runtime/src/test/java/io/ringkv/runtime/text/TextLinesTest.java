package io.ringkv.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

class TextLinesTest {
    private static final String TEXT = "Zürich\n\n北京 \uD83D\uDE00\nlast";
    private static final String BOM = "\uFEFF";

    private static List<String> lines(byte[] bytes) throws IOException {
        List<String> all = new ArrayList<>();
        try (TextLines lines = new TextLines(new ByteArrayInputStream(bytes))) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                all.add(line);
                assertThat(lines.number()).isEqualTo(all.size());
            }
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_byte_order_mark_selects_the_encoding_and_is_removed(String charset) throws IOException {
        assertThat(lines((BOM + TEXT).getBytes(Charset.forName(charset))))
                .containsExactlyElementsOf(TEXT.lines().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void lf_crlf_and_cr_are_accepted_as_line_ends(String end) throws IOException {
        assertThat(lines(TEXT.replace("\n", end).getBytes(UTF_8)))
                .isEqualTo(TEXT.lines().toList());
        assertThat(lines(("a" + end).getBytes(UTF_8))).containsExactly("a");
        assertThat(lines(new byte[0])).isEmpty();
    }

    @Test
    void a_crlf_may_be_split_between_two_reads() throws IOException {
        // With three bytes per line, the ends of the reads fall on every position of a line.
        assertThat(lines("a\r\n".repeat(20_000).getBytes(UTF_8)))
                .hasSize(20_000)
                .containsOnly("a");
    }

    @Test
    void a_pipe_that_is_opened_as_a_file_can_be_read() throws IOException {
        InputStream pipe = new FilterInputStream(new ByteArrayInputStream("pw".getBytes(UTF_8))) {
            @Override
            public int available() throws IOException {
                throw new IOException("Illegal seek");
            }
        };

        assertThat(TextLines.of(pipe)).containsExactly("pw");
    }

    @Test
    void a_surrogate_pair_at_a_chunk_boundary_stays_intact() throws IOException {
        String line = "a" + "\uD83D\uDE00".repeat(20_000);
        assertThat(lines((BOM + line).getBytes(UTF_16LE))).containsExactly(line);
    }

    @Test
    void invalid_utf_8_is_reported_with_its_line_its_character_and_advice() {
        byte[] latin1 = "city=\nname=Zürich\n".getBytes(ISO_8859_1);
        assertThatThrownBy(() -> lines(latin1))
                .isInstanceOf(NoTextException.class)
                .hasMessage(
                        "line 2 has the byte 0xFC, which is not UTF-8; in Latin-1 and Windows-1252"
                                + " it is 'ü'; save it as UTF-8");
    }

    @Test
    void utf_16_without_a_bom_is_reported() {
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            assertThatThrownBy(() -> lines("port=1".getBytes(charset)))
                    .isInstanceOf(NoTextException.class)
                    .hasMessageContaining("UTF-16 without a byte-order mark");
        }
    }

    @Test
    void bom_detection_does_not_consume_the_input() throws IOException {
        byte[] line = "GET a\n".getBytes(UTF_8);
        InputStream typed = TextInput.skipBom(new ByteArrayInputStream(line) {
            @Override
            public synchronized int read(byte[] to, int from, int count) {
                return super.read(to, from, Math.min(count, line.length - pos));
            }
        });
        assertThat(typed.readNBytes(line.length)).isEqualTo(line);
    }

    @Test
    void unicode_spaces_are_stripped_only_at_the_ends() {
        assertThat(WhiteSpace.strip("\u00A0\t a\u00A0b \u202F\r\n\uFEFF")).isEqualTo("a\u00A0b");
        assertThat(WhiteSpace.strip(" \t")).isEmpty();
    }

    @Test
    void an_endless_line_is_refused() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'x';
            }

            @Override
            public int read(byte[] to, int from, int count) {
                Arrays.fill(to, from, from + count, (byte) 'x');
                return count;
            }
        };
        assertThatThrownBy(() -> new TextLines(endless, 10_000).next())
                .hasMessageStartingWith("line 1 is too long");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void damaged_text_is_refused_or_read_without_a_replaced_character() throws IOException {
        Random random = new Random(7);
        List<Charset> charsets = List.of(UTF_8, UTF_16LE, UTF_16BE);
        for (int round = 0; round < 2_000; round++) {
            Charset charset = charsets.get(round % charsets.size());
            int bomBytes = BOM.getBytes(charset).length;
            byte[] encoded = (BOM + TEXT).getBytes(charset);
            encoded[random.nextInt(bomBytes, encoded.length)] = (byte) random.nextInt(256);
            byte[] bytes = Arrays.copyOf(encoded, encoded.length - random.nextInt(8));
            String text = new String(bytes, charset).substring(1);
            if (!Arrays.equals((BOM + text).getBytes(charset), bytes)) {
                assertThatThrownBy(() -> lines(bytes))
                        .as("round %d", round)
                        .isInstanceOf(IOException.class);
            } else if (!text.contains("\0")) {
                assertThat(lines(bytes))
                        .as("round %d", round)
                        .isEqualTo(text.lines().toList());
            }
        }
    }
}
