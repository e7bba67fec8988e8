package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.cli.command.Kv;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.integration.commands.RandomCommands;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Flag;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** Whatever commands can store comes back from a backup, an export and a {@code DUMP}, in about the space that it took. */
@Tag("process")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class RoundTripTest {
    private static final int DATABASE = 1;
    private static final long SEED = Long.getLong("ringkv.seed", 1);
    private static final int ROUNDS = Integer.getInteger("ringkv.rounds", 30);
    private static final int COMMANDS_PER_ROUND = 400;

    private static final List<String> TEMPLATES = List.of(
            "templates.txt",
            "templates-redis-8.txt",
            "templates-kvrocks.txt",
            "templates-boundaries.txt",
            "templates-boundaries.txt");

    private static final List<String> BOUNDARIES = List.of(
            "",
            "0",
            "-1",
            "9223372036854775807",
            "-9223372036854775808",
            "inf",
            "\0".repeat(20_000),
            "\u00ff\r\n\"",
            "x".repeat(70_000));

    /** These only remove keys, or are themselves a way back. */
    private static final Set<String> NOT_GENERATED =
            Set.of("flushall", "flushdb", "swapdb", "restore", "bf.loadchunk");

    private final Set<String> succeeded = new TreeSet<>();
    private final RealCluster cluster;
    private final int port;
    private final String server;
    private final SeededCollections keys;
    private final Path dir;
    private final Map<String, String> content;
    private final Map<String, String> movableContent;
    private final Map<String, Long> sizes;

    RoundTripTest() throws IOException {
        cluster = RealCluster.embedded(
                1,
                new RealCluster.Options(
                        Map.of(),
                        List.of(),
                        List.of("--max-value-bytes=" + Limits.VALUE_BYTES_CEILING)));
        dir = cluster.dir();
        port = cluster.nodes().get(0).port();
        server = "--server=127.0.0.1:" + port;
        keys = new SeededCollections(port, DATABASE);
        generate();
        content = keys.content();
        movableContent = keys.movableContent();
        sizes = sizes();
        kv("backup", "create", dir + "/backups");
    }

    @AfterAll
    void stop() throws IOException {
        keys.close();
        cluster.close();
    }

    /** The keys of each round are renamed, so that the next one starts from nothing. */
    private void generate() throws IOException {
        SplittableRandom random = new SplittableRandom(SEED);
        try (RespWire wire = new RespWire(port)) {
            wire.call("SELECT", "" + DATABASE);
            for (int round = 0; round < ROUNDS; round++) {
                List<RandomCommands> sources = new ArrayList<>();
                for (String templates : TEMPLATES) {
                    sources.add(new RandomCommands(random.nextLong(), templates));
                }
                for (int i = 0; i < COMMANDS_PER_ROUND; i++) {
                    run(wire, sources.get(random.nextInt(sources.size())).next(), random);
                }
                for (Object key : keys.list("KEYS", "[^#]*")) {
                    keys.call("RENAME", key, "#" + round + ":" + key);
                }
            }
        }
    }

    private void run(RespWire wire, List<String> words, SplittableRandom random)
            throws IOException {
        Command command = RedisCommands.TABLE.find(
                words.stream().map(word -> word.getBytes(ISO_8859_1)).toList());
        if (command == null || !command.has(Flag.WRITE)) {
            return;
        }
        if (command.blocking() == null && words.size() > 2 && random.nextInt(8) == 0) {
            words.set(
                    random.nextInt(2, words.size()),
                    BOUNDARIES.get(random.nextInt(BOUNDARIES.size())));
        }
        if (!wire.call(words).startsWith("-")) {
            succeeded.add(command.name());
        }
    }

    private Map<String, Long> sizes() {
        Map<String, Long> bytes = new TreeMap<>();
        for (Object key : keys.list("KEYS", "*")) {
            bytes.put(key.toString(), (Long) keys.call("MEMORY", "USAGE", key, "SAMPLES", 0));
        }
        return bytes;
    }

    private String kv(String... arguments) {
        return Tool.kv(dir, "127.0.0.1:" + port, "", arguments)
                .assertSucceeded()
                .out();
    }

    private void restoreBackup() {
        keys.call("FLUSHALL");
        kv("backup", "restore", dir + "/backups", "--at", "now");
    }

    private void assertRestored(Map<String, String> found, Map<String, String> expected) {
        Set<String> names = new TreeSet<>(expected.keySet());
        names.addAll(found.keySet());
        assertThat(names.stream()
                        .filter(key -> !Objects.equals(found.get(key), expected.get(key)))
                        .map(key -> key + ": " + expected.get(key) + " became " + found.get(key)))
                .isEmpty();
        assertThat(sizes().entrySet().stream()
                        .filter(size -> size.getValue()
                                > 3 * sizes.getOrDefault(size.getKey(), 0L) + 10_000))
                .isEmpty();
    }

    @Test
    void every_write_command_has_taken_part() {
        assertThat(RedisCommands.TABLE
                        .withSubcommands()
                        .filter(command -> command.has(Flag.WRITE))
                        // These write definitions, which SearchTest takes through a backup.
                        .filter(command -> command.group() != CommandGroup.SEARCH)
                        .map(Command::name)
                        .filter(name -> !name.startsWith("function") && !succeeded.contains(name)))
                .isSubsetOf(NOT_GENERATED);
    }

    @Test
    void through_a_backup() {
        restoreBackup();

        assertRestored(keys.content(), content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "resp", "rdb"})
    void through_an_export(String format) throws IOException {
        restoreBackup();
        Path file = dir.resolve("export." + format);
        try (PrintStream out = new PrintStream(Files.newOutputStream(file), false, ISO_8859_1)) {
            List<String> export =
                    List.of(server, "export", "--database=" + DATABASE, "--format=" + format);
            Streams streams =
                    new Streams(InputStream.nullInputStream(), out, System.err, false, Map.of());
            assertThat(Kv.run(streams, export.toArray(String[]::new))).isZero();
        }
        keys.call("FLUSHALL");

        kv("load", format.equals("rdb") ? "--partial" : "--database=" + DATABASE, file.toString());

        assertRestored(keys.movableContent(), movableContent);
    }

    @Test
    void through_dump_and_restore() {
        restoreBackup();
        for (String key : content.keySet()) {
            long expiryMs = Math.max(0, (Long) keys.call("PEXPIRETIME", key));
            keys.call("RESTORE", key, expiryMs, keys.call("DUMP", key), "REPLACE", "ABSTTL");
        }

        assertRestored(keys.content(), content);
    }
}
