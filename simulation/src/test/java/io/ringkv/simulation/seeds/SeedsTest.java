package io.ringkv.simulation.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.Simulation;
import io.ringkv.simulation.settings.SimSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.stream.LongStream;

/** Runs whole clusters from fixed seeds. */
class SeedsTest {
    static final int SECONDS = 60;
    private static final int FIXED_SECONDS = 20;
    private static final int HUNT_SEEDS_MAX = 200;

    @ParameterizedTest
    @ValueSource(longs = {3, 4, 5})
    void a_fixed_seed_passes_every_check(long seed) {
        Simulation.Outcome outcome =
                new Simulation(SimSettings.draw(seed, FIXED_SECONDS, Rules.ALL)).run();
        assertThat(outcome.problems()).isEmpty();
        assertThat(outcome.operations()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    @Tag("thorough")
    void a_busier_fixed_seed_passes_too(long seed) {
        a_fixed_seed_passes_every_check(seed);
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
     * Seeds cut the power only where every write is synced, and there X4 changes nothing. X1 and X2 need a lock that is
     * lost between two steps of one batch, and G3 needs three faults in one order, the last within a slot transfer. R2
     * and R5 need two faults within one request, R6 and O5 a conflicting write during its retry, and O8 two lost runs of which the first is split. S1 and S7 to S9
     * need a failure just while the consistency group refuses a record, starts a term, closes or catches up. G8 and G9 need two requests on one
     * key in one batch. All are too rare.
     */
    @ParameterizedTest
    @EnumSource(
            names = {
                "G3", "G8", "G9", "R2", "R5", "R6", "O5", "O8", "X1", "X2", "X4", "S1", "S7", "S8",
                "S9"
            },
            mode = EnumSource.Mode.EXCLUDE)
    @Tag("long")
    void random_seeds_find_a_violation_for_each_disabled_rule(Rule rule) {
        SimSettings violating = LongStream.rangeClosed(1, HUNT_SEEDS_MAX)
                .mapToObj(seed -> SimSettings.draw(seed, SECONDS, Rules.without(rule)))
                .filter(settings -> new Simulation(settings).run().safetyViolated())
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("no seed shows what rule " + rule + " is for"));
        System.out.printf("seed %d violates safety without rule %s%n", violating.seed(), rule);

        assertThat(new Simulation(violating.rules(Rules.ALL)).run().problems())
                .as("the same faults and clients with the rule enabled: %s", violating)
                .isEmpty();
    }
}
