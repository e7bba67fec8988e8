package io.ringkv.coordinator.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.port.MetadataLog;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The guarantees that a coordinator core may rely on, for every implementation of the metadata log. */
@Timeout(60)
public abstract class MetadataLogContract {
    /** The log is compacted with a snapshot after at most this many entries. */
    protected static final int SNAPSHOT_ENTRIES = 20;

    private static final int STEPS_MAX = 4_000;

    /** One run of a process on the log. */
    public interface Process {
        MetadataLog log();

        RecordingCore core();

        /** Kills the process without shutting the log down. */
        void kill() throws Exception;
    }

    private final List<Process> started = new ArrayList<>();

    /** Starts a process on the log that the previous process left. */
    protected abstract Process start() throws Exception;

    /** Advances the log's clock by some milliseconds. */
    protected abstract void letTimePass();

    private Process startWithoutWaiting() throws Exception {
        Process process = start();
        started.add(process);
        return process;
    }

    private Process startAndLead() throws Exception {
        Process process = startWithoutWaiting();
        await(process, core -> core.events().contains("leading"));
        return process;
    }

    @AfterEach
    void killAll() throws Exception {
        for (Process process : started) {
            process.kill();
        }
    }

    private void await(Process process, Predicate<RecordingCore> condition) {
        for (int steps = 0; !condition.test(process.core()); steps++) {
            assertThat(steps)
                    .as("timed out; events so far: %s", process.core().events())
                    .isLessThan(STEPS_MAX);
            letTimePass();
        }
    }

    private static void propose(Process process, String entry) {
        process.log().append(entry.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> propose(Process process, int from, int to) {
        List<String> entries = new ArrayList<>();
        for (int i = from; i < to; i++) {
            entries.add("e" + i);
            propose(process, "e" + i);
        }
        return entries;
    }

    private List<String> append(Process process, int from, int to) {
        List<String> entries = propose(process, from, to);
        await(process, core -> core.state().contains("e" + (to - 1)));
        return entries;
    }

    @Test
    void appendedEntriesAreCommittedOnceAndInOrder() throws Exception {
        Process process = startAndLead();
        List<String> entries = append(process, 0, 15);
        assertThat(process.core().state()).isEqualTo(entries);
        assertThat(process.core().events()).startsWith("leading").doesNotContain("failed");
    }

    @Test
    void anEntryProposedTwiceIsCommittedTwice() throws Exception {
        Process process = startAndLead();
        propose(process, "again");
        propose(process, "again");
        append(process, 0, 1);
        assertThat(process.core().state()).containsExactly("again", "again", "e0");
    }

    @Test
    void committedEntriesSurviveAKill() throws Exception {
        Process first = startAndLead();
        List<String> entries = append(first, 0, 10);
        first.kill();
        Process second = startAndLead();
        assertThat(second.core().state()).isEqualTo(entries);
        assertThat(second.core().events()).endsWith("leading");
        entries.addAll(append(second, 10, 15));
        assertThat(second.core().state()).isEqualTo(entries);
    }

    @Test
    void aLongLogIsRestoredFromASnapshotAndTheEntriesAfterIt() throws Exception {
        Process process = startAndLead();
        List<String> entries = append(process, 0, 105);
        for (int starts = 0; starts < 2; starts++) {
            process.kill();
            process = startAndLead();
            assertThat(process.core().state()).isEqualTo(entries);
            assertThat(process.core().events()).startsWith("restored").endsWith("leading");
            assertThat(process.core().events()).hasSizeLessThan(2 * SNAPSHOT_ENTRIES);
            int from = entries.size();
            entries.addAll(append(process, from, from + 5));
        }
    }

    @Test
    void restoringASnapshotGivesTheSameStateAsReplayingAllEntries() throws Exception {
        Process first = startAndLead();
        append(first, 0, 50);
        assertThat(first.core().events()).doesNotContain("restored");
        List<String> stateWithoutSnapshot = first.core().state();
        first.kill();
        Process second = startAndLead();
        assertThat(second.core().events()).contains("restored");
        assertThat(second.core().state()).isEqualTo(stateWithoutSnapshot);
    }

    @Test
    void concurrentProposalsKeepTheirOrderAfterARestart() throws Exception {
        Process first = startAndLead();
        List<String> proposed = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            for (String proposer : List.of("a", "b", "c")) {
                proposed.add(proposer + i);
                propose(first, proposer + i);
            }
        }
        await(first, core -> core.state().size() == proposed.size());
        List<String> order = first.core().state();
        assertThat(order).isEqualTo(proposed);
        first.kill();
        assertThat(startAndLead().core().state()).isEqualTo(order);
    }

    @Test
    void entriesInFlightAtACrashAreCommittedAtMostOnceAndInOrder() throws Exception {
        Process first = startAndLead();
        List<String> known = append(first, 0, 3);
        List<String> inFlight = propose(first, 3, 8);
        first.kill();
        Process second = startAndLead();
        List<String> outcome = second.core().state();
        assertThat(outcome).startsWith(known.toArray(String[]::new)).doesNotHaveDuplicates();
        List<String> proposed = new ArrayList<>(known);
        proposed.addAll(inFlight);
        assertThat(proposed).containsSubsequence(outcome);
        List<String> afterwards = new ArrayList<>(outcome);
        afterwards.addAll(append(second, 8, 10));
        assertThat(second.core().state()).isEqualTo(afterwards);
        second.kill();
        assertThat(startAndLead().core().state()).isEqualTo(afterwards);
    }

    @Test
    void aProposalBeforeLeadershipFailsOrCommitsAtMostOnce() throws Exception {
        Process first = startWithoutWaiting();
        propose(first, "early");
        await(first, core -> core.events().contains("failed") || core.state().contains("early"));
        await(first, core -> core.events().contains("leading"));
        append(first, 0, 1);
        List<String> outcome = first.core().state();
        assertThat(outcome).isSubsetOf("early", "e0").doesNotHaveDuplicates();
        first.kill();
        assertThat(startAndLead().core().state()).isEqualTo(outcome);
    }

    @Test
    void aProposalAfterTheKillIsHarmlessAndTakesEffectAtMostOnce() throws Exception {
        Process first = startAndLead();
        List<String> entries = append(first, 0, 3);
        first.kill();
        propose(first, "late");
        Process second = startAndLead();
        List<String> outcome = new ArrayList<>(second.core().state());
        assertThat(outcome).startsWith(entries.toArray(String[]::new)).doesNotHaveDuplicates();
        assertThat(outcome).hasSizeLessThanOrEqualTo(4);
        outcome.addAll(append(second, 3, 5));
        assertThat(second.core().state()).isEqualTo(outcome);
    }
}
