package io.ringkv.cli.command.transfer.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.InProcessKv;
import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code kv load} and {@code kv export} against a node with scripted replies. */
class KvLoadTest extends InProcessKv {
    private static final String ESCAPE_SEQUENCE = "\u001b]0;title\u0007";

    @TempDir
    private Path dir;

    /** The requests that the node applied, in order. */
    private final List<String> applied = Collections.synchronizedList(new ArrayList<>());

    private final AtomicBoolean refusesNext = new AtomicBoolean();

    private volatile Predicate<Request> refuses = request -> false;

    private Reply reply(Request request) {
        if (refuses.test(request)) {
            return Reply.error(ErrorCode.TOO_LARGE, "too large");
        }
        if (refusesNext.getAndSet(false)) {
            return Reply.error(ErrorCode.OVERLOADED, "nothing was applied");
        }
        if (request.verb() == Verb.WATCH) {
            return Reply.ok().with("place", "1.1");
        }
        if (request.parts().stream().anyMatch(part -> part.verb() == Verb.WATCH)) {
            return Reply.conflict();
        }
        if (request.name().equals("SET")) {
            List<byte[]> words = request.invocation().words();
            applied.add("SET " + new String(words.get(1), UTF_8) + "="
                    + new String(words.get(2), UTF_8));
            return Reply.ok().withBlock("+OK\r\n".getBytes(UTF_8));
        }
        applied.add(request.verb()
                + (request.hasKey() ? " " + new String(request.key(), UTF_8) : "")
                + (request.value() == null
                        ? ""
                        : "=" + new String(request.requiredValue(), UTF_8)));
        Reply reply = Reply.ok();
        for (Request part : request.parts()) {
            boolean isSet = part.name().equals("SET");
            Reply partReply =
                    Reply.ok().withBlock((isSet ? "+OK\r\n" : "-ERR no\r\n").getBytes(UTF_8));
            reply = reply.withItem(new Item(partReply.line()));
        }
        return reply;
    }

    private int load(String name, String bytes, String... options) throws IOException {
        Path file = Files.writeString(dir.resolve(name), bytes, ISO_8859_1);
        err.reset();
        return kvAgainst(
                this::reply,
                Stream.concat(Stream.of("load", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void commandsKeepTheirOrderWhenOneIsRetried() throws IOException {
        refusesNext.set(true);
        assertThat(load("a.resp", "SET old 1\nFLUSHDB\nSET new 1\nPING"))
                .as(err())
                .isZero();
        assertThat(applied).containsExactly("SET old=1", "DELETE_ALL", "SET new=1");
        assertThat(err()).contains("loaded 4 commands");
    }

    @Test
    void theLastEntryOfAKeyWinsWhenOneIsRetried() throws IOException {
        refusesNext.set(true);
        assertThat(load("a.txt", "k first\nk last\n")).as(err()).isZero();
        assertThat(applied).containsExactly("PUT k=first", "PUT k=last");
    }

    @Test
    void aTransactionIsAtomicUnlessItHasAFlush() throws IOException {
        String file =
                "#TS:1700000000\r\nMULTI\nFLUSHDB\nSET a 1\nEXEC\nMULTI\nSET b 1\nSET c 2\nEXEC\n";
        assertThat(load("a.resp", file)).as(err()).isZero();
        assertThat(applied).containsExactly("DELETE_ALL", "SET a=1", "BATCH b");
        assertThat(err()).contains("not atomically", "loaded 8 commands");
    }

    private static String part(int number, boolean more) {
        return "{\"key\":\"l\",\"type\":\"list\",\"part\":" + number + ",\"more\":" + more
                + ",\"redis-commands\":[[\"RPUSH\",\"a\"]]}\n";
    }

    /** Resuming after the first part would append the second one twice, if that was in flight. */
    @Test
    void aLoadNeverResumesWithinACollection() throws IOException {
        String start = "{\"key\":\"k\",\"value\":\"v\"}\n" + part(1, true);
        assertThat(load("a.jsonl", start + "broken")).isEqualTo(4);
        assertThat(err()).contains("resume with --skip 1");

        applied.clear();
        assertThat(load("a.jsonl", start + part(2, false), "--skip=2")).isEqualTo(2);
        assertThat(err()).contains("within the collection l", "Use --skip 1");
        assertThat(applied).isEmpty();
        assertThat(load("a.jsonl", start + part(2, false), "--skip=1"))
                .as(err())
                .isZero();
        assertThat(err()).contains("loaded 1 keys");
    }

    static Stream<Arguments> filesWithARefusedKey() {
        return Stream.of(
                arguments("a.txt", "bad 1\nbad 2\nlast 3\n"),
                arguments("a.resp", "SET bad 1\nSET bad 2\nSET last 3\n"));
    }

    @ParameterizedTest
    @MethodSource("filesWithARefusedKey")
    void aRefusedKeyIsNamedAndTheOthersAreWritten(String name, String file) throws IOException {
        refuses = request -> request.hasKey() && new String(request.key(), UTF_8).equals("bad");

        assertThat(load(name, file)).as(err()).isEqualTo(4);

        assertThat(applied).containsExactly(name.endsWith(".resp") ? "SET last=3" : "PUT last=3");
        assertThat(err()).contains(" 1: ", " 2: ", "all others are");
    }

    @Test
    void nothingStaysOfACollectionWithARefusedPart() throws IOException {
        refuses = request -> request.verb() == Verb.BATCH && applied.size() == 1;

        assertThat(load(
                        "a.jsonl",
                        part(1, true) + part(2, true) + part(3, false)
                                + "{\"key\":\"k\",\"value\":\"v\"}\n"))
                .isEqualTo(4);

        assertThat(applied).containsExactly("BATCH l", "PUT k=v", "DELETE l");
        assertThat(err()).contains("entry 2: l: too large", "the 1 key(s)");
    }

    @Test
    void anExportOfLinesDropsNoExpiryUnlessItIsPartial() throws IOException {
        Reply page = Reply.value(ListedKeys.encode(List.of(new ListedKey(
                "k".getBytes(UTF_8), Version.NONE, Long.MAX_VALUE / 2, "v".getBytes(UTF_8)))));

        assertThat(kvAgainst(
                        request -> page, "export", "--database=0", "--match=*", "--format=lines"))
                .isEqualTo(4);
        assertThat(err()).contains("k has an expiry");
        assertThat(kvAgainst(
                        request -> page,
                        "export",
                        "--database=0",
                        "--match=*",
                        "--format=lines",
                        "--partial"))
                .isZero();
        assertThat(out()).isEqualTo("k v\n");
    }

    static Stream<Arguments> refusedFiles() {
        return Stream.of(
                arguments(
                        "a.resp",
                        "SET c 3\nMULTI\nSET a 1\n",
                        "command 2: this MULTI has no EXEC",
                        1),
                arguments(
                        "a.resp",
                        "MULTI\nSET a x\nINCR a\nEXEC\n",
                        "command 4: a command of this transaction failed",
                        1),
                arguments(
                        "a.resp",
                        "WATCH a\nSET a 1\nMULTI\nSET a 2\nEXEC\n",
                        "command 5: a watched key has changed",
                        1),
                arguments(
                        "a.resp",
                        "TS.ADD k" + ESCAPE_SEQUENCE + " f 1\nSET a 1\n",
                        "k\\x1b]0;title\\x07",
                        0),
                arguments("a.jsonl", part(2, false), "part 2 where part 1 belongs", 0),
                arguments("a.jsonl", part(1, true), "ends before the last part of l", 1),
                arguments("a.jsonl", part(1, false).replace("RPUSH", "DEL"), "commands RPUSH", 0),
                arguments(
                        "a.jsonl",
                        part(1, false).replace("list", "string"),
                        "needs one or more commands SETRANGE",
                        0),
                arguments("a.jsonl", part(1, false).replace("[[", "["), "array of arrays", 0),
                arguments("a.csv", "REDIS0010\u00fa\tredis-ver", "write --format=rdb", 0),
                arguments("a.csv", "\u001f\u008b\b\0", "the file is compressed", 0),
                arguments(
                        "a.csv",
                        "key,value,until-ms\na,1,1800000000",
                        "milliseconds since 1970, not seconds",
                        0));
    }

    @ParameterizedTest
    @MethodSource("refusedFiles")
    void aFileThatCannotBeLoadedNamesTheCause(String name, String file, String message, int writes)
            throws IOException {
        assertThat(load(name, file)).as(err()).isEqualTo(4);
        assertThat(err()).contains(message);
        assertThat(applied).hasSize(writes);
        assertThat(err().contains("nothing is written")).as(err()).isEqualTo(writes == 0);
    }

    @Test
    void expiredKeysAreCountedSeparately() throws IOException {
        String file = "key,value,until-ms,ttl\na,1,1500000000000,5\nb,2,,5\n";
        assertThat(load("a.csv", file, "--ignore-fields=TTL")).as(err()).isZero();
        assertThat(err()).contains("loaded 1 keys", "1 keys had already expired");
    }

    @ParameterizedTest
    @CsvSource({
        "x.csv.gz, zcat x.csv.gz | kv load - --format=csv",
        "x.txt.zst, zstdcat x.txt.zst | kv load - --format=lines"
    })
    void anUnsupportedFileExtensionYieldsAdvice(String name, String advice) {
        assertThat(kv("load", name)).isEqualTo(2);
        assertThat(err()).contains(advice);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export --database=0 --match=* --format=csv",
                "export --database=0 --match=* --format=lines",
                "export --database=0 --match=* --format=resp",
                "scan --output=csv",
                "scan --output=raw"
            })
    void aTerminalGetsNoEscapeSequence(String command) throws IOException {
        byte[] escapeBytes = ESCAPE_SEQUENCE.getBytes(UTF_8);
        Reply page = Reply.value(ListedKeys.encode(
                List.of(new ListedKey(escapeBytes, Version.NONE, Row.NEVER, escapeBytes))));
        terminal = true;
        assertThat(kvAgainst(request -> page, command.split(" "))).as(err()).isZero();
        assertThat(out()).contains("\\x1b]0;title\\x07").doesNotContain("\u001b");
    }

    @Test
    void aLargeValueExtendsTheTimeout() {
        Duration small = Duration.ofSeconds(5);
        assertThat(LargeValues.timeout(small, 1 << 20)).isEqualTo(small);
        assertThat(LargeValues.timeout(small, 64 << 20)).hasSeconds(37);
    }
}
