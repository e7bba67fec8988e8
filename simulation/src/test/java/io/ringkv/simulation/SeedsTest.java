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

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Runs whole clusters from seeds: a few fixed seeds in every build, and in CI new seeds for each commit. */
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

    @Test
    @Tag("slow")
    void every_seed_passes_every_check() {
        long first = firstSeed();
        int count = Integer.getInteger("ringkv.seeds.count", 300);
        List<Simulation.Outcome> outcomes = LongStream.range(first, first + count)
                .parallel()
                .mapToObj(seed -> new Simulation(SimSettings.draw(seed, SECONDS, Rules.ALL))
                        .run()
                        .summary())
                .toList();
        long operations =
                outcomes.stream().mapToLong(Simulation.Outcome::operations).sum();
        long overlapping =
                outcomes.stream().mapToLong(Simulation.Outcome::overlapping).sum();
        System.out.printf(
                "seeds %d to %d: %d operations, %d%% overlap another on their key%n",
                first, first + count - 1, operations, 100 * overlapping / operations);
        assertThat(outcomes.stream().filter(outcome -> !outcome.passed()).map(Failure::report))
                .isEmpty();
        assertThat(100 * overlapping / operations).isGreaterThanOrEqualTo(30);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void random_seeds_find_a_violation_for_each_disabled_rule(Rule rule) {
        for (long seed = 1; seed <= 500; seed++) {
            SimSettings settings = SimSettings.draw(seed, SECONDS, Rules.without(rule));
            if (new Simulation(settings).run().safetyViolated()) {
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
    @EnumSource(names = {"E2", "E3", "E4", "E6", "I4", "T8", "G6"})
    @Tag("long")
    void a_hunt_finds_nothing_while_every_rule_is_enabled(Rule rule) {
        for (long seed = 1; seed <= 100; seed++) {
            SimSettings settings =
                    SimSettings.draw(seed, SECONDS, Rules.without(rule)).rules(Rules.ALL);
            assertThat(new Simulation(settings).run().problems())
                    .as("seed " + seed)
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void the_same_seed_gives_the_same_run_in_another_process()
            throws IOException, InterruptedException {
        String localFingerprint = fingerprint(firstSeed());
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SimCommand.class.getName(),
                        "--seed",
                        Long.toString(firstSeed()),
                        "--seconds",
                        "20")
                .redirectErrorStream(true)
                .start();
        String childOutput =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.HOURS)).isTrue();
        assertThat(childOutput).contains(localFingerprint);
    }

    private static String fingerprint(long seed) {
        return String.format(
                "fingerprint %016x",
                new Simulation(SimSettings.draw(seed, 20, Rules.ALL)).run().fingerprint());
    }

    /**
     * Derives the first seed from the commit, so that every change is tested with new seeds; a fixed seed outside a Git
     * checkout.
     */
    private static long firstSeed() {
        String root = System.getProperty("ringkv.root", ".");
        try {
            Process git = new ProcessBuilder("git", "-C", root, "rev-parse", "HEAD")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String commit =
                    new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
            return commit.length() < 8 ? 100 : Long.parseLong(commit.substring(0, 7), 16);
        } catch (IOException e) {
            return 100;
        }
    }
}
