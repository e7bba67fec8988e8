package io.ringkv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.history.CommandRun;
import io.ringkv.simulation.settings.SimSettings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.util.List;

@Isolated("replaces System.out")
class FailureTest {
    private static Simulation.Outcome outcome(List<String> problems, boolean safetyViolated) {
        return new Simulation.Outcome(
                SimSettings.quiet(1, Rules.ALL),
                problems,
                safetyViolated,
                0,
                0,
                0,
                0,
                List.of(),
                List.of());
    }

    @Test
    void a_timeout_does_not_reproduce_a_lost_write() {
        Simulation.Outcome lost = outcome(List.of("a write is lost"), true);
        Simulation.Outcome slow = outcome(List.of("waited too long"), false);
        assertThat(Failure.failsLike(lost, slow)).isFalse();
        assertThat(Failure.failsLike(slow, lost)).isFalse();
        assertThat(Failure.failsLike(lost, lost)).isTrue();
        assertThat(Failure.failsLike(slow, outcome(List.of(), false))).isFalse();
    }

    /** With this rule disabled, nearly every seed fails, even with minimal settings. */
    @Test
    void the_printed_command_replays_the_minimal_failing_settings() {
        SimSettings drawn = SimSettings.draw(1, 10, Rules.without(Rule.W2));
        String report = Failure.report(new Simulation(drawn).run());
        String[] parts = report.split(
                "  (minimal settings that reproduce the failure|the seed itself failed with|replay):\\s");
        assertThat(parts[0]).isEqualTo(drawn + "\n");
        String minimal = parts[1];
        assertThat(minimal)
                .startsWith("seed 1, ")
                .contains("1 clients", "faults: none", "last events:", "acknowledged version");
        List<String> command = List.of(parts[parts.length - 1].strip().split(" "));
        assertThat(command).startsWith("bin/kv", "sim", "--seed", "1");
        CommandRun again =
                CommandRun.of(SimCommand::commandLine, command.subList(2, command.size()));
        assertThat(again.output()).contains(minimal);
    }
}
