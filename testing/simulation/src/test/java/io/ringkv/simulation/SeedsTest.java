package io.ringkv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.settings.SimSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whole clusters from fixed seeds. */
class SeedsTest {
    static final int SECONDS = 60;
    private static final int FIXED_SECONDS = 20;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void a_fixed_seed_passes_every_check(long seed) {
        Simulation.Outcome outcome =
                new Simulation(SimSettings.draw(seed, FIXED_SECONDS, Rules.ALL)).run();
        assertThat(outcome.problems()).isEmpty();
        assertThat(outcome.operations()).isPositive();
    }

    /** Most seeds draw few slots, which is faster. */
    @Test
    @Tag("slow")
    void a_seed_passes_with_the_full_slot_count() {
        SimSettings drawn = SimSettings.draw(1, SECONDS, Rules.ALL);
        Simulation.Outcome outcome =
                new Simulation(drawn.cluster(drawn.cluster().withSlots(Slots.COUNT))).run();
        assertThat(outcome.problems()).isEmpty();
    }

    /**
     * Seeds cut the power only where every write is synced, and there X4 changes nothing. X2 needs a lock that is lost
     * between two steps of one batch, which is too rare.
     */
    @ParameterizedTest
    @EnumSource(
            names = {"X2", "X4"},
            mode = EnumSource.Mode.EXCLUDE)
    @Tag("long")
    void random_seeds_find_a_violation_for_each_disabled_rule(Rule rule) {
        for (long seed = 1; seed <= 500; seed++) {
            SimSettings settings = SimSettings.draw(seed, SECONDS, Rules.without(rule));
            if (new Simulation(settings).run().safetyViolated()) {
                System.out.printf("seed %d violates safety without rule %s%n", seed, rule);
                return;
            }
        }
        throw new AssertionError("no seed shows what rule " + rule + " is for");
    }

    /**
     * A hunt's violations must come from the disabled rule, not from its fault settings. The other rules use the same
     * settings as one of these.
     */
    @ParameterizedTest
    @EnumSource(names = {"E2", "E3", "E4", "E6", "I4", "T8", "G6", "X1"})
    @Tag("long")
    void a_hunt_finds_nothing_while_every_rule_is_enabled(Rule rule) {
        for (long seed = 1; seed <= 20; seed++) {
            SimSettings settings =
                    SimSettings.draw(seed, SECONDS, Rules.without(rule)).rules(Rules.ALL);
            assertThat(new Simulation(settings).run().problems())
                    .as("seed " + seed)
                    .isEmpty();
        }
    }
}
