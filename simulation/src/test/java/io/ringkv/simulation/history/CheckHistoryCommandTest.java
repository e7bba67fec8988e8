package io.ringkv.simulation.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The output and the exit code of {@code kv check-history}. */
@Isolated("replaces System.out")
@Tag("thorough")
class CheckHistoryCommandTest {
    @TempDir
    private Path dir;

    private static CommandRun check(Path file) {
        return CommandRun.of(CheckHistoryCommand::commandLine, List.of(file.toString()));
    }

    @ParameterizedTest
    @MethodSource("io.ringkv.simulation.history.HandMadeHistoriesTest#good")
    void a_good_history_exits_with_0(Path file) {
        CommandRun result = check(file);
        assertThat(result.output()).startsWith("linearizable: ");
        assertThat(result.exitCode()).isZero();
    }

    /** Programs parse the output, whatever the locale is. */
    @Test
    void numbers_use_ascii_digits_in_every_locale() throws Exception {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try {
            Path file = HandMadeHistoriesTest.good().get(0);
            assertThat(check(file).output())
                    .matches("linearizable: [0-9]+ operations, 1 keys, .*\n");
        } finally {
            Locale.setDefault(before);
        }
    }

    @ParameterizedTest
    @MethodSource("io.ringkv.simulation.history.HandMadeHistoriesTest#bad")
    void a_bad_history_exits_with_9_and_its_key_is_named(Path file) {
        CommandRun result = check(file);
        assertThat(result.output())
                .startsWith("key \"k\" is not linearizable")
                .contains("\nNOT linearizable: ");
        assertThat(result.exitCode()).isEqualTo(9);
    }

    @Test
    void a_malformed_file_exits_with_2() throws Exception {
        Path broken = Files.writeString(dir.resolve("broken.jsonl"), "{\"client\":1}\n");
        CommandRun result = check(broken);
        assertThat(result.output()).startsWith("kv check-history: " + broken + ":1: ");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    /**
     * Concurrent swaps between all pairs of six values, with too many from 0 to 1. Only an exhaustive search shows
     * that.
     */
    @Test
    void a_history_with_too_many_orders_exits_with_2() throws Exception {
        List<Operation> history = new ArrayList<>();
        history.add(new Operation(0, Kind.PUT, "k", "0", null, null, Status.OK, 1, 2));
        for (int i = 0; i < 36; i++) {
            boolean another = i / 6 != i % 6;
            String from = "" + (another ? i / 6 : 0);
            String to = "" + (another ? i % 6 : 1);
            history.add(new Operation(i, Kind.CAS, "k", to, from, null, Status.OK, 3, 4 + i));
        }
        Path file = dir.resolve("large.jsonl");
        HistoryFile.write(history, file);
        CommandRun result = check(file);
        assertThat(result.output()).contains("there is no verdict");
        assertThat(result.exitCode()).isEqualTo(2);
    }
}
