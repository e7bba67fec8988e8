package io.ringkv.cli.command.transfer.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.transfer.content.RespFile;
import io.ringkv.client.Fuzz;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FileFuzzTest {
    private static final int ROUNDS = 1_500;

    /** Whatever is read from a file can be exported and read again. */
    private static void fuzz(FileFormat format, String... samples) {
        Fuzz.run(ROUNDS, IOException.class, List.of(samples), input -> {
            List<Request> puts = read(format, input);
            ByteArrayOutputStream export = new ByteArrayOutputStream();
            new EntryWriter(FileFormat.jsonl, new PrintStream(export, false, UTF_8), true, false)
                    .write(puts.stream()
                            .map(put ->
                                    new ListedKey(put.key(), Version.NONE, Row.NEVER, put.value()))
                            .toList());
            assertThat(read(FileFormat.jsonl, export.toByteArray()))
                    .isEqualTo(puts.stream()
                            .map(put -> Request.of(Verb.PUT, put.key(), put.value()))
                            .toList());
        });
    }

    private static List<Request> read(FileFormat format, byte[] input) throws IOException {
        return EntryReaderTest.read(format, new ByteArrayInputStream(input), true, warning -> {});
    }

    @Test
    void csv() {
        fuzz(
                FileFormat.csv,
                "key,value,until-ms,encoding\na,\"x\"\"\ny\",17,\nQQ==,QQ==,,b64\n",
                "sep=;\nKey; Value; db\na; \"1\"; 0\n");
    }

    @Test
    void json() {
        fuzz(
                FileFormat.jsonl,
                "{\"key\":\"a\\u00fc\",\"value\":{\"b64\":\"QQ==\"},\"until-ms\":17}\n",
                "[{\"key\":1,\"value\":{\"a\":[1.50,null]},\"db\":0,\"x\":[]}]");
    }

    @Test
    void lines() {
        fuzz(FileFormat.lines, "a one two\r\n\nb \n", "\u00ff\u00fea\0 \0b\0");
    }

    @Test
    void redisCommands() {
        Fuzz.run(
                ROUNDS,
                IOException.class,
                List.of("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n", "#TS:1\r\nSET a 1\n"),
                input -> {
                    RespFile file = new RespFile(new ByteArrayInputStream(input));
                    for (byte[] command = file.next(); command != null; command = file.next()) {
                        assertThat(command).endsWith('\n');
                    }
                });
    }
}
