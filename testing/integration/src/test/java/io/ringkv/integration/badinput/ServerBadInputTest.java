package io.ringkv.integration.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.server.CoordinatorCommand;
import io.ringkv.grpc.GrpcCommand;
import io.ringkv.node.server.NodeCommand;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.server.BothRolesCommand;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tests every server option with every kind of mistake: on the command line, in an environment variable and in a config
 * file.
 */
@Tag("process")
@Tag("full")
class ServerBadInputTest {
    private static final String COORDINATOR = "coordinator";
    private static final String NODE = "node";
    private static final String SERVER = "server";
    private static final String GRPC = "grpc";
    /** The servers that are members of the cluster. */
    private static final List<String> CLUSTER_SERVERS = List.of(COORDINATOR, NODE, SERVER);

    private static final List<String> ALL = List.of(COORDINATOR, NODE, SERVER, GRPC);
    /** The wildcard for a row of the table that applies to every cluster server. */
    private static final String ANY_SERVER = "*";

    @TempDir
    private static Path dir;

    @TempDir
    private static Path configs;

    private static SideEffectCheck sideEffects;

    @BeforeAll
    static void prepare() throws IOException {
        sideEffects = new SideEffectCheck(dir);
    }

    @AfterAll
    static void close() throws IOException {
        sideEffects.close();
    }

    private static ServerCommand server(String name) {
        return switch (name) {
            case NODE -> new NodeCommand();
            case SERVER -> new BothRolesCommand();
            case GRPC -> new GrpcCommand();
            default -> new CoordinatorCommand();
        };
    }

    private static CommandSpec spec(String name) {
        return new CommandLine(server(name)).getCommandSpec();
    }

    /** Returns the options that a server requires, except for one. */
    private static List<String> requiredOptions(String name, String without) {
        List<String> words = new ArrayList<>();
        if (CLUSTER_SERVERS.contains(name) && !without.equals("--data-dir")) {
            words.add("--data-dir=DIR/new");
        }
        if (name.equals(NODE) && !without.equals("--coordinator")) {
            words.add("--coordinator=127.0.0.1:1");
        }
        // A word is one too many only after the optional redis.conf.
        if (name.equals(SERVER) && without.isEmpty()) {
            words.add("DIR/empty");
        }
        return words;
    }

    private static List<BadLine> table() {
        List<BadLine> all = new ArrayList<>();
        for (BadLine line : BadLines.read("servers.txt")) {
            List<String> servers = line.command().equals(ANY_SERVER)
                    ? CLUSTER_SERVERS
                    : List.of(line.command().split(",", -1));
            for (String server : servers) {
                List<String> words = new ArrayList<>(requiredOptions(server, line.argument()));
                words.addAll(line.words());
                words.remove("");
                all.add(new BadLine(
                        server + " " + line.argument(),
                        line.kind(),
                        line.exitCode(),
                        words,
                        line.expectedParts()));
            }
        }
        return all;
    }

    static Stream<BadLine> listed() {
        return table().stream().filter(line -> line.kind() != BadLine.Kind.NO_CONFLICTS);
    }

    static Stream<BadLine> derived() {
        return ALL.stream()
                .flatMap(server -> new SpecLines(
                                spec(server), server, option -> requiredOptions(server, option))
                        .all().stream());
    }

    /** Returns the rows about a single option's value, which can also come from a variable or a config file. */
    static Stream<BadLine> ofOneOption() {
        return table().stream()
                .filter(line ->
                        line.kind() == BadLine.Kind.MALFORMED || line.kind() == BadLine.Kind.RANGE)
                .filter(line ->
                        line.argument().startsWith("--") && !line.argument().equals("--config"));
    }

    /** An empty variable counts as unset. */
    static Stream<BadLine> ofOneVariable() {
        return ofOneOption().filter(line -> !value(line).isEmpty());
    }

    private static List<String> problems(
            BadLine line, Map<String, String> environment, List<String> words) throws IOException {
        String[] arguments = sideEffects.withDir(words).toArray(String[]::new);
        List<String> problems = ServerMain.problems(server(line.command()), environment, arguments);
        sideEffects.check();
        return problems;
    }

    /** Checks the error together with the line that points to --help, which the process always adds. */
    private static void check(BadLine line, String problem) {
        ErrorMessageCheck.check(line, problem + "\nSee kv " + line.command() + " --help");
    }

    private static void assertRejected(
            BadLine line, Map<String, String> environment, List<String> words) throws IOException {
        List<String> problems = problems(line, environment, words);
        assertThat(problems).as(line.toString()).hasSize(1);
        check(line, problems.get(0));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("listed")
    void isRejectedWithAClearMessage(BadLine line) throws IOException {
        assertRejected(line, Map.of(), line.words());
    }

    /** The sample values may cause further errors, each on its own line. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("derived")
    void linesDerivedFromTheOptionDeclarationsAreRejected(BadLine line) throws IOException {
        List<String> problems = problems(line, Map.of(), line.words());
        assertThat(problems)
                .as(line.toString())
                .anyMatch(problem -> problem.contains(line.expectedParts().get(0)));
        check(line, String.join("\n", problems));
    }

    private static String value(BadLine line) {
        String option = line.argument() + "=";
        String word = line.words().stream()
                .filter(some -> some.startsWith(option))
                .findFirst()
                .orElseThrow();
        return sideEffects.withDir(List.of(word.substring(option.length()))).get(0);
    }

    private static List<String> otherArguments(BadLine line) {
        return line.words().stream()
                .filter(word -> !word.startsWith(line.argument() + "="))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ofOneVariable")
    void isRefusedInAVariableToo(BadLine line) throws IOException {
        String variable =
                "KV" + line.argument().substring(1).toUpperCase(Locale.ROOT).replace('-', '_');
        assertRejected(line, Map.of(variable, value(line)), otherArguments(line));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ofOneOption")
    void isRefusedInAFileToo(BadLine line) throws IOException {
        Path file = Files.writeString(
                configs.resolve("config"),
                line.argument().substring(2) + "=" + value(line).replace("\\", "\\\\") + "\n");
        assertRejected(line, Map.of("KV_CONFIG", file.toString()), otherArguments(line));
    }

    @Test
    void aPasswordInAVariableIsNotIgnored() {
        assertThat(ServerMain.problems(server(SERVER), Map.of("KV_REQUIREPASS", "s3cret")))
                .singleElement()
                .asString()
                .contains("KV_REQUIREPASS", "--requirepass")
                .doesNotContain("s3cret");
    }

    @Test
    void everyOptionHasRowsInTheTable() {
        List<BadLine> table = table();
        for (String server : ALL) {
            assertThat(Completeness.missing(spec(server), server, table))
                    .as("rows that bad-input/servers.txt needs")
                    .isEmpty();
            assertThat(Completeness.unknown(spec(server), server, table))
                    .as("rows for options that no longer exist")
                    .isEmpty();
        }
    }
}
