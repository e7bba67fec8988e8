package io.ringkv.cli.command.transfer.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.InProcessKv;
import io.ringkv.model.record.Row;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.value.WholeNumber;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Arbitrary keys, values and expiry times survive a round trip through an export and through a backup. */
class RoundTripTest extends InProcessKv {
    private static final long SEED = 20_260_101;
    private static final int KEYS = 150;
    private static final int NODES = 5;
    private static final long FUTURE_MS = 4_000_000_000_000L;
    private static final List<String> PIECES = List.of(
            "a",
            "b",
            "key",
            "SET",
            " ",
            "\t",
            "\n",
            "\r",
            "\r\n",
            "\0",
            "\u001b",
            "\"",
            "\\",
            ",",
            ";",
            "#",
            "=",
            "*1",
            "sep=",
            "ü",
            "\u0085",
            "\u2028",
            "\uFEFF",
            "\uFFFD",
            "\uD83D\uDE00",
            "{\"b64\":\"QQ==\"}",
            "null");

    @TempDir
    private Path dir;

    private final Random random = new Random(SEED);
    private final List<ListedKey> loaded = Collections.synchronizedList(new ArrayList<>());
    private List<ListedKey> stored = List.of();
    private int pages;

    private byte[] bytes(int piecesMin) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int left = piecesMin + random.nextInt(4); left > 0; left--) {
            if (random.nextInt(20) == 0) {
                bytes.write(random.nextInt(256));
            } else {
                bytes.writeBytes(PIECES.get(random.nextInt(PIECES.size())).getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private ListedKey entry() {
        long expiryMs =
                random.nextBoolean() ? Row.NEVER : random.nextLong(FUTURE_MS, Long.MAX_VALUE);
        return new ListedKey(bytes(1), Version.NONE, expiryMs, bytes(0));
    }

    private static ListedKey entry(Request put) {
        return new ListedKey(
                put.key(), Version.NONE, put.longOption(Option.UNTIL, Row.NEVER), put.value());
    }

    private static List<String> sortedDescriptions(List<ListedKey> entries) {
        return entries.stream()
                .map(entry -> Arrays.toString(entry.key())
                        + Arrays.toString(entry.value())
                        + entry.expiryMs())
                .sorted()
                .toList();
    }

    private Reply reply(Request request) {
        return switch (request.verb()) {
            case PUT -> {
                loaded.add(entry(request));
                yield Reply.ok();
            }
            case CALL -> {
                // SET key value [PXAT time]
                List<byte[]> words = request.invocation().words();
                loaded.add(new ListedKey(
                        words.get(1),
                        Version.NONE,
                        words.size() == 3 ? Row.NEVER : WholeNumber.parse(words.get(4)),
                        words.get(2)));
                yield Reply.ok().withBlock("+OK\r\n".getBytes(UTF_8));
            }
            case SCAN -> Reply.value(ListedKeys.encode(stored));
            case BACKUP ->
                request.argument(0).equals("BEGIN")
                        ? Reply.ok()
                                .withItems(
                                        Collections.nCopies(NODES, Item.of("NODE", "n1", server)))
                                .with("backup", "b1")
                                .with("epoch", 3)
                        : Reply.ok().with("last", 1).withBlock(ListedKeys.encode(nextPage()));
            default -> Reply.ok().with("epoch", 3);
        };
    }

    /** Each node has one page. */
    private List<ListedKey> nextPage() {
        int from = pages++ % NODES * (KEYS / NODES);
        return stored.subList(from, from + KEYS / NODES);
    }

    private void run(String... words) throws IOException {
        out.reset();
        assertThat(kvAgainst(this::reply, words)).as(err()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "csv", "resp"})
    void anExportIsLoadedUnchanged(String format) throws IOException {
        byte[] longerThanBuffers = "\uD83D\uDE00\"\"\0".repeat(10_000).getBytes(UTF_8);
        ListedKey large = new ListedKey(bytes(1), Version.NONE, Row.NEVER, longerThanBuffers);
        stored = Stream.concat(Stream.of(large), Stream.generate(this::entry).limit(KEYS))
                .toList();
        run("export", "--database=0", "--match=*", "--format=" + format);
        assertThat(err().contains("executes as a formula")).isEqualTo(format.equals("csv"));
        input = out.toByteArray();
        run("load", "-", "--format=" + format);
        assertThat(sortedDescriptions(loaded)).isEqualTo(sortedDescriptions(stored));
        assertThat(err()).doesNotContain("ignored");
    }

    @Test
    void aBackupIsRestoredUnchanged() throws IOException {
        stored = Stream.generate(this::entry).limit(KEYS).toList();
        run("backup", "create", dir.toString());
        run("backup", "restore", out().strip());
        assertThat(sortedDescriptions(loaded)).isEqualTo(sortedDescriptions(stored));
    }

    @Test
    void theLinesFormatRejectsOrRoundTripsAnEntryAndWarnsOfAnExpiryThatItMayDrop()
            throws IOException {
        int written = 0;
        for (int i = 0; i < 2_000; i++) {
            ListedKey entry = entry();
            out.reset();
            EntryWriter writer = new EntryWriter(
                    FileFormat.lines, new PrintStream(out, false, UTF_8), true, false);
            writer.allowDroppingExpiries();
            Throwable refusal = catchThrowable(() -> writer.write(List.of(entry)));
            if (refusal == null) {
                written++;
                assertThat(EntryReaderTest.read(
                                FileFormat.lines,
                                new ByteArrayInputStream(out.toByteArray()),
                                false,
                                warning -> {}))
                        .containsExactly(Request.of(Verb.PUT, entry.key(), entry.value()));
                assertThat(writer.warning().isPresent()).isEqualTo(entry.expiryMs() != Row.NEVER);
            } else {
                assertThat(refusal).isInstanceOf(CommandException.class);
            }
        }
        assertThat(written).isGreaterThan(500);
    }
}
