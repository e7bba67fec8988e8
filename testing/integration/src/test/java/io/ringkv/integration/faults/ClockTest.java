package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Wall clocks that are wrong, drift, or jump backwards. The monotonic clocks stay correct. */
class ClockTest extends FaultTestBase {
    private static final Path LIBRARIES = Path.of("/usr/lib");
    /** So far ahead that no process of the cluster could have issued a session with such a start time. */
    private static final Duration AHEAD = Duration.ofHours(25);

    private Path offset;

    private void startWithWrongClocks(String... wrong) throws IOException {
        Tools.requireInstalled("faketime");
        offset = Files.createTempFile("ringkv-clock", "");
        setOffset("+" + AHEAD.toHours() + "h");
        // Disable libfaketime's monotonic fix, which the JVM does not need: with it, timed waits
        // return at once.
        List<String> variables = new ArrayList<>(List.of(
                "LD_PRELOAD=" + library(),
                "FAKETIME_TIMESTAMP_FILE=" + offset,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "DONT_FAKE_MONOTONIC=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1"));
        Map<String, List<String>> environment = new TreeMap<>();
        for (String process : wrong) {
            environment.put(process, variables);
        }
        start(environment);
    }

    private static Path library() throws IOException {
        try (Stream<Path> walk = Files.walk(LIBRARIES)) {
            return walk.filter(path -> path.endsWith("faketime/libfaketimeMT.so.1"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(
                            "no libfaketimeMT.so.1 of faketime in " + LIBRARIES));
        }
    }

    /** Replaces the file atomically, so that a reader sees either the old or the new offset. */
    private void setOffset(String newOffset) throws IOException {
        Path next = offset.resolveSibling(offset.getFileName() + ".next");
        Files.writeString(next, newOffset + "\n");
        Files.move(next, offset, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Duration clockOffset(RealServer server) throws IOException {
        try (Wire wire = server.wire()) {
            return wire.call("INFO process").items().stream()
                    .filter(item -> item.word(0).equals("clock"))
                    .map(item -> Duration.ofMillis(
                            Long.parseLong(item.word(1)) - System.currentTimeMillis()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void theClockOfANodeIsMoreThanADayAhead() throws Exception {
        startWithWrongClocks("n1");
        assertThat(clockOffset(node(0))).isBetween(AHEAD.minusMinutes(30), AHEAD.plusMinutes(30));
        assertThat(clockOffset(node(1))).isLessThan(Duration.ofHours(1));
        run("a node's clock 25 hours ahead", this::holdUntilDeadline);
        Files.delete(offset);
    }

    @Test
    void theClocksOfANodeAndTheCoordinatorDriftAndJump() throws Exception {
        startWithWrongClocks("n1", "coordinator");
        run("the clocks of a node and the coordinator drift, and jump by a day", () -> {
            for (int second = 0; hasTimeLeft(); second++) {
                setOffset((second % 10 < 5 ? "+" : "-") + (86_400 + second * 60) + "s");
                hold(1);
            }
        });
        Files.delete(offset);
    }
}
