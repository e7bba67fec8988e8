package io.ringkv.simulation.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.stream.LongStream;

/**
 * The settings of hunts, which are runs with one safety rule disabled. {@code SeedsTest} checks that they find
 * violations.
 */
class MutationSettingsTest {
    @ParameterizedTest
    @EnumSource
    void hunt_settings_vary_between_seeds_and_are_deterministic_for_a_seed(Rule rule) {
        assertThat(huntSettings(7, rule)).hasToString(huntSettings(7, rule).toString());
        assertThat(LongStream.range(0, 20)
                        .mapToObj(seed -> huntSettings(seed, rule).workload()))
                .doesNotHaveDuplicates();
        assertThat(LongStream.range(0, 20)
                        .mapToObj(seed -> huntSettings(seed, rule).faults())
                        .distinct())
                .hasSizeGreaterThan(5);
    }

    @ParameterizedTest
    @EnumSource
    void the_operation_mix_of_a_hunt_does_not_exceed_100_percent(Rule rule) {
        assertThat(LongStream.range(0, 1_000)
                        .map(seed -> huntSettings(seed, rule).workload().deletePercent()))
                .allMatch(deletes -> deletes >= 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"APART", "SPLIT", "RELOCATE"})
    void each_rare_fault_is_in_one_of_six_ordinary_runs(Fault fault) {
        assertThat(LongStream.range(0, 1_200)
                        .mapToObj(seed -> SimSettings.draw(seed, 60, Rules.ALL).faults())
                        .filter(faults -> faults.has(fault))
                        .count())
                .isBetween(150L, 250L);
    }

    /** With fewer than three replicas, the lost disk may have been half of them. */
    @Test
    void nodes_are_removed_only_with_three_replicas() {
        assertThat(LongStream.range(0, 1_200)
                        .mapToObj(seed -> SimSettings.draw(seed, 60, Rules.ALL))
                        .filter(settings -> settings.faults().has(Fault.REMOVE)))
                .hasSizeGreaterThan(50)
                .allMatch(settings -> settings.cluster().replicas() >= 3);
    }

    private static SimSettings huntSettings(long seed, Rule rule) {
        return SimSettings.draw(seed, 60, Rules.without(rule));
    }
}
