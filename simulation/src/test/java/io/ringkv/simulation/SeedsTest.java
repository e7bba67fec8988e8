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

/**
 * Runs whole clusters from seeds: a few fixed seeds in every build; in CI, new seeds for each commit, and those that
 * once failed.
 */
class SeedsTest {
    private static final int SECONDS = 60;
    private static final int FIXED_SECONDS = 20;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void a_fixed_seed_passes_every_check(long seed) {
        Simulation.Outcome outcome =
                new Simulation(SimSettings.draw(seed, FIXED_SECONDS, Rules.ALL)).run();
        assertThat(outcome.problems()).isEmpty();
        assertThat(outcome.operations()).isPositive();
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

    /**
     * Regression seeds, all run with the full slot count, and the bug that each found:
     *
     * <ul>
     *   <li>1: a restarted node was refused as a second process of the same id
     *   <li>3, 21, 27: the tag of a request collided with the tag of the replication stream, and took its reply
     *   <li>46: rows that were not synced yet counted as acknowledged under fsync
     *   <li>79: a cancelled move created a replica set with the node's old disk
     *   <li>147: a slot transfer that stopped halfway lost the request ids of the rows that it had replaced
     *   <li>172: a delayed duplicate of a DELETE took effect after its client had the reply
     *   <li>500004: a key that was read during its purge kept its old state in memory
     *   <li>13202375, 266012012: term recovery waited for the suspect store of an earlier replica set
     *   <li>52772889: a record that was lost with an append was not proposed again
     *   <li>107929064, 202918804: bugs in the simulator itself
     * </ul>
     */
    @ParameterizedTest
    @ValueSource(
            longs = {
                1, 3, 21, 27, 46, 79, 147, 172, 500004, 13202375, 52772889, 107929064, 202918804,
                266012012
            })
    @Tag("slow")
    void a_seed_that_once_failed_passes(long seed) {
        SimSettings drawn = SimSettings.draw(seed, SECONDS, Rules.ALL);
        Simulation.Outcome outcome =
                new Simulation(drawn.cluster(drawn.cluster().withSlots(Slots.COUNT))).run();
        assertThat(outcome.problems()).isEmpty();
    }

    /**
     * Regression seeds that need the small slot count that they draw. 97112383: a slot transfer sent rows first and
     * request ids last, so a retried write was applied again after a partial transfer. 145970521: a write replaced an
     * evicted key's tombstone before any disk had it, so the checker did not know of the eviction. 29: a node that restarted
     * unseen was not told that it had missed messages.
     */
    @ParameterizedTest
    @ValueSource(longs = {97112383, 145970521, 29})
    @Tag("slow")
    void a_seed_that_once_failed_with_few_slots_passes(long seed) {
        SimSettings drawn = SimSettings.draw(seed, SECONDS, Rules.ALL);
        assertThat(new Simulation(drawn).run().problems()).isEmpty();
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
