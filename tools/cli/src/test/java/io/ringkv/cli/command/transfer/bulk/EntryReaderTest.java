package io.ringkv.cli.command.transfer.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.transfer.content.RespFile;
import io.ringkv.protocol.Request;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads files as people and other tools write them. Each character of the test strings stands for one byte. */
class EntryReaderTest {
    private static final String ZURICH = "Z\u00c3\u00bcrich";

    private final List<String> warnings = new ArrayList<>();

    static List<Request> read(
            FileFormat format, InputStream in, boolean guessed, Consumer<String> warn)
            throws IOException {
        EntryFields fields = new EntryFields(0, List.of(), warn);
        EntryReader reader = switch (format) {
            case jsonl -> new JsonEntries(in, fields);
            case csv -> new CsvEntries(in, fields, warn);
            default -> new LineEntries(in, guessed);
        };
        List<Request> all = new ArrayList<>();
        for (Request put = reader.next(); put != null; put = reader.next()) {
            all.add(put);
        }
        return all;
    }

    private List<String> read(FileFormat format, String file) throws IOException {
        return read(
                        format,
                        new ByteArrayInputStream(file.getBytes(ISO_8859_1)),
                        true,
                        warnings::add)
                .stream()
                .map(put ->
                        new String(put.key(), UTF_8) + "=" + new String(put.requiredValue(), UTF_8))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Key,Value\na,1\nb," + ZURICH,
                "key, value\na, 1\nb, \"" + ZURICH + "\"\n",
                "sep=;\r\nkey;value\r\na;1\r\nb;" + ZURICH + "\r\n",
                "\u00ef\u00bb\u00bf\n\"value\"\t\"key\"\r1\ta\r" + ZURICH + "\tb\r",
                "key,value\na,1\n   \nb," + ZURICH + "\n,\n",
                "key,value\na,1,\nb," + ZURICH + ",\n",
                "key,value,until-ms\na,1,4000000000000.0\nb," + ZURICH + ",\n",
                "key,value,until-ms\na,1\nb," + ZURICH + "\n"
            })
    void csvIsReadAsSpreadsheetsSaveIt(String file) throws IOException {
        assertThat(read(FileFormat.csv, file)).containsExactly("a=1", "b=Zürich");
    }

    @Test
    void spacesAndQuotesInsideCellsAreData() throws IOException {
        assertThat(read(FileFormat.csv, "key,value\n , \nb,27\" wide\n"))
                .containsExactly(" = ", "b=27\" wide");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "19.90",
                "{\"n\":12345678901234567.89,\"e\":[1E400,-0.0,null]}",
                "{}",
                "true",
                "{\"b64\":\"?\",\"n\":1.50}",
                "{\"b64\":[1.0]}"
            })
    void nonStringJsonValuesKeepTheirText(String value) throws IOException {
        assertThat(read(FileFormat.jsonl, "{\"value\":" + value + ",\"key\":\"a\"}"))
                .containsExactly("a=" + value);
    }

    @Test
    void otherFieldsAreAppliedOrWarnedAboutOnce() throws IOException {
        String file = """
                [{"key":"a","value":"aGk=","base64":true,"owner":"x","db":0,"type":"string"},
                 {"key":"b","value":"aGk=","owner":{"key":"y"},"ttl":-1,"until-ms":null}]""";
        assertThat(read(FileFormat.jsonl, file)).containsExactly("a=hi", "b=aGk=");
        assertThat(warnings)
                .containsExactly(
                        "the field owner is ignored",
                        "the field db is ignored",
                        "the field type is ignored",
                        "the field ttl is ignored");
    }

    private static Arguments csv(String file, String message) {
        return arguments(FileFormat.csv, file, message);
    }

    private static Arguments json(String fields, String message) {
        return arguments(
                FileFormat.jsonl, "\n{\"key\":\"a\"," + fields + "}", "line 2: " + message);
    }

    static Stream<Arguments> refusedFiles() {
        return Stream.of(
                csv(
                        "key,value\nK\u00f6ln,1",
                        "line 2: a cell has the byte 0xF6, which is not UTF-8"),
                csv("key,value\na,1\n\u00ff", "line 3: a cell has the byte 0xFF"),
                csv("key,value\na,\"open\nb,2\n", "line 2: a quote is never closed"),
                csv("key, value\na, \"open\nb, 2\n", "line 2: a quote is never closed"),
                csv(
                        "key,value\na,\"say \"hi\"\"\n",
                        "line 2: a quoted cell has text after its closing quote"),
                csv(
                        "key,value\na,one, two\nb,2\n",
                        "line 2: the row has 3 cells, but the header has 2"),
                csv("key,value\na\n", "line 2: the row has 1 cells"),
                csv("a,1\n", "but it has: a, 1"),
                csv("Report\nkey,value\n", "line 1: the first row must be a header"),
                csv("k\0e\0y\0", "UTF-16 without a byte-order mark"),
                csv("key,value,TTL\na,1,60\n", "ttl is 60, but the key would never expire"),
                csv("event,key,value\ndeleted,a,\n", "event is deleted"),
                csv("key,value,encoding\na,00,hex\n", "encoding is hex"),
                json("\"value\":null", "\"value\" is null"),
                json("\"value\":\"x\\udc80\"", "a string has half of a surrogate pair"),
                json("\"value\":[\"\\ud83d\"]", "a string has half of a surrogate pair"),
                json("\"value\":1,\"key\":\"b\"", "a document has \"key\" twice"),
                json("\"value\":1,\"db\":1", "db is 1, but the keys go to database 0"),
                json(
                        "\"value\":{},\"type\":\"hash\"",
                        "type is hash, but only a string has a value"),
                json("\"value\":1,\"expiration_ttl\":60", "expiration_ttl is 60"),
                json("\"value\":1,\"until-ms\":{\"a\":1}", "until-ms is {, not milliseconds"),
                arguments(
                        FileFormat.lines,
                        "a 1\nSET b 2\n",
                        "line 2: this looks like a Redis command; add --format=resp"),
                arguments(FileFormat.lines, "a\tone two\n", "line 1: a tab follows the key"));
    }

    @ParameterizedTest
    @MethodSource("refusedFiles")
    void ambiguousInputIsRejectedWithItsLineNumber(FileFormat format, String file, String message) {
        assertThatThrownBy(() -> read(format, file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*1~$6~" + ZURICH + "~| lengths count bytes, not characters",
                "*2~$3~GET~| ends in the middle of a command",
                "*1~$9~GET~| ends in the middle of a command",
                "*1~GET~| expected $ and a number, but found GET",
                "*1~$1000000000~| too long",
                "'DEL a\rDEL b'| ends with CR alone"
            })
    void aMalformedCommandIsRefused(String file, String message) {
        InputStream in = new ByteArrayInputStream(file.replace("~", "\r\n").getBytes(ISO_8859_1));
        assertThatThrownBy(() -> new RespFile(in).next()).hasMessageContaining(message);
    }
}
