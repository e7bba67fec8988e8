package io.ringkv.integration.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.Kv;
import io.ringkv.cli.command.invocation.Streams;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine.Model.CommandSpec;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs every command of {@code kv} with missing, extra, contradictory and malformed arguments. */
@Tag("process")
@Tag("full")
class KvBadInputTest {
    private static final String ROOT = "kv";
    /** The wildcard for a row of the table that applies to every command. */
    private static final String ANY_COMMAND = "*";

    @TempDir
    private static Path dir;

    private static SideEffectCheck sideEffects;

    @BeforeAll
    static void prepare() throws IOException {
        sideEffects = new SideEffectCheck(dir);
    }

    @AfterAll
    static void close() throws IOException {
        sideEffects.close();
    }

    private static Map<String, CommandSpec> commands() {
        Map<String, CommandSpec> commands = new TreeMap<>();
        collect("", Kv.spec(), commands);
        return commands;
    }

    /** Adds the command and, recursively, its subcommands, by their full names. */
    private static void collect(
            String parentPrefix, CommandSpec command, Map<String, CommandSpec> into) {
        String name = parentPrefix + command.name();
        into.put(name, command);
        command.subcommands()
                .values()
                .forEach(subcommand -> collect(
                        name.equals(ROOT) ? "" : name + "/", subcommand.getCommandSpec(), into));
    }

    /** Returns the shortest valid arguments of a command. Any action among them is one that starts no process. */
    private static List<String> validArguments(String name, CommandSpec command) {
        List<String> words = new ArrayList<>();
        if (!name.equals(ROOT)) {
            words.addAll(List.of(name.split("/", -1)));
        }
        command.positionalParameters()
                .forEach(word -> words.add(
                        name.equals("quickstart")
                                ? "status"
                                : SpecLines.sample(word.paramLabel())));
        return words;
    }

    private static List<BadLine> table() {
        List<BadLine> all = new ArrayList<>();
        Map<String, CommandSpec> commands = commands();
        for (BadLine line : BadLines.read("kv.txt")) {
            if (line.command().equals(ANY_COMMAND)) {
                commands.forEach((name, command) -> all.add(forCommand(name, command, line)));
            } else {
                all.add(line);
            }
        }
        return all;
    }

    private static BadLine forCommand(String name, CommandSpec command, BadLine line) {
        List<String> words = validArguments(name, command);
        words.addAll(line.words());
        return new BadLine(
                name + " " + line.argument(),
                line.kind(),
                line.exitCode(),
                words,
                line.expectedParts());
    }

    static Stream<BadLine> lines() {
        List<BadLine> all = new ArrayList<>(table());
        commands()
                .forEach((name, command) -> all.addAll(
                        new SpecLines(command, name, option -> validArguments(name, command))
                                .all()));
        return all.stream().filter(line -> line.kind() != BadLine.Kind.NO_CONFLICTS);
    }

    private static void assertRejected(BadLine line, String server) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Streams streams = new Streams(
                new ByteArrayInputStream("PUT k v\n".getBytes(UTF_8)),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                false,
                Map.of("KV_SERVER", server));
        int exitCode = Kv.run(streams, sideEffects.withDir(line.words()).toArray(String[]::new));
        sideEffects.check();
        String message = err.toString(UTF_8);
        ErrorMessageCheck.check(line, message);
        assertThat(exitCode).as(message).isEqualTo(line.exitCode());
        assertThat(message).startsWith("kv: ");
        assertThat(message.lines().filter(text -> text.startsWith("kv: "))).hasSize(1);
        assertThat(out.toString(UTF_8)).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("lines")
    void isRejectedWithAClearMessage(BadLine line) throws IOException {
        assertRejected(line, sideEffects.address());
    }

    @ParameterizedTest
    @ValueSource(strings = {"here", ":1", "h:0", "h:1,", "h:port", "h:65536"})
    void theEnvironmentVariableIsValidatedLikeItsOption(String server) throws IOException {
        for (List<String> words :
                List.of(List.of("get", "k"), List.of("status"), List.of("shell"))) {
            String[] expectedParts = {
                "KV_SERVER: not an address",
                "'" + server.replace("h:1,", "") + "'",
                "write host:port"
            };
            assertRejected(
                    BadLine.derived("kv", BadLine.Kind.MALFORMED, words, expectedParts), server);
        }
    }

    @Test
    void everyOptionAndArgumentHasRowsInTheTable() {
        List<BadLine> table = table();
        Map<String, CommandSpec> commands = commands();
        List<String> missing = new ArrayList<>();
        commands.forEach(
                (name, command) -> missing.addAll(Completeness.missing(command, name, table)));
        assertThat(missing).as("rows that bad-input/kv.txt needs").isEmpty();
        List<String> unknown = new ArrayList<>();
        commands.forEach(
                (name, command) -> unknown.addAll(Completeness.unknown(command, name, table)));
        assertThat(unknown).as("rows for options that no longer exist").isEmpty();
        assertThat(commands.keySet())
                .containsAll(table.stream().map(BadLine::command).toList());
    }
}
