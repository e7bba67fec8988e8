package io.ringkv.simulation.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.Failure;
import io.ringkv.simulation.SimCommand;
import io.ringkv.simulation.Simulation;
import io.ringkv.simulation.settings.SimSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Runs whole clusters from new seeds for each commit. */
@Tag("slow")
@Isolated
class SeedsOfCommitTest {
    @Test
    void every_seed_passes_every_check() {
        long first = firstSeed();
        int count = Integer.getInteger("ringkv.seeds.count", 300);
        List<Simulation.Outcome> outcomes = LongStream.range(first, first + count)
                .parallel()
                .mapToObj(
                        seed -> new Simulation(SimSettings.draw(seed, SeedsTest.SECONDS, Rules.ALL))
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

    @Test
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
