package io.ringkv.integration.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.server.MigrateStoreCommand;
import io.ringkv.simulation.SimCommand;
import io.ringkv.simulation.history.CheckHistoryCommand;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/** Tests every option of sim, migrate-store and check-history with every kind of mistake. */
class SimBadInputTest {
    private static final List<BadLine> TABLE = BadLines.read("sim.txt");

    static Stream<BadLine> lines() {
        return TABLE.stream().filter(line -> line.kind() != BadLine.Kind.NO_CONFLICTS);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("lines")
    void isRejectedWithAClearMessage(BadLine line) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream err = System.err;
        PrintStream to = new PrintStream(output, true, UTF_8);
        int exitCode;
        // The simulator writes to both streams.
        System.setErr(to);
        try {
            exitCode = program(line.command())
                    .setErr(new PrintWriter(to, true))
                    .execute(line.words().toArray(String[]::new));
        } finally {
            System.setErr(err);
        }
        assertThat(output.toString(UTF_8))
                .startsWith("kv " + line.command() + ": ")
                .contains(line.expectedParts())
                .doesNotContain("Exception", "\tat ", "java.");
        assertThat(exitCode).isEqualTo(line.exitCode());
    }

    private static CommandLine program(String name) {
        return switch (name) {
            case "sim" -> SimCommand.commandLine();
            case "migrate-store" -> MigrateStoreCommand.commandLine();
            default -> CheckHistoryCommand.commandLine();
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"sim", "migrate-store", "check-history"})
    void everyOptionHasRowsInTheTable(String name) {
        CommandLine.Model.CommandSpec spec = program(name).getCommandSpec();
        assertThat(Completeness.missing(spec, name, TABLE))
                .as("rows that bad-input/sim.txt needs")
                .isEmpty();
        assertThat(Completeness.unknown(spec, name, TABLE))
                .as("rows for options that no longer exist")
                .isEmpty();
    }
}
