package io.ringkv.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.contract.MetadataLogContract;
import io.ringkv.coordinator.contract.RecordingCore;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.settings.SimSettings;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The simulated log keeps the contract of the metadata log, and fails only in the ways that the contract allows. */
class SimLogTest extends MetadataLogContract {
    private static final long SECOND = 1_000_000_000L;

    private final World world = new World(7);
    private final SimHost host = new SimHost(world, "coordinator", 5000, 0);
    private final SimLog log =
            new SimLog(world, SimSettings.draw(7, 60, Rules.ALL), (from, to) -> false);
    private final SimLogMember member = log.join(host);

    SimLogTest() {
        log.setOutcomes(entry -> AppendOutcome.COMMITTED);
    }

    private record SimProcess(RecordingCore core, SimHost host, SimLogMember log)
            implements Process {
        @Override
        public void kill() {
            if (host.actor() == core) {
                host.kill();
            }
        }
    }

    @Override
    protected Process start() {
        return start(member);
    }

    private static SimProcess start(SimLogMember member) {
        RecordingCore core = new RecordingCore();
        member.host().boot(core);
        member.attach();
        return new SimProcess(core, member.host(), member);
    }

    @Override
    protected void letTimePass() {
        world.runUntil(world.now() + 5_000_000L);
    }

    private static void append(MetadataLog to, String entry) {
        to.append(entry.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a leading core that has appended one entry with this outcome, and then one that is committed. */
    private RecordingCore coreAfterAppend(AppendOutcome outcome) {
        SimProcess process = start(member);
        seconds(1);
        log.setOutcomes(entry -> outcome);
        append(member, "first");
        log.setOutcomes(entry -> AppendOutcome.COMMITTED);
        seconds(0.02);
        append(member, "second");
        seconds(4);
        return process.core();
    }

    private void seconds(double seconds) {
        world.runUntil(world.now() + (long) (seconds * SECOND));
    }

    @Test
    void anAppendWhoseReplyWasLostIsStillCommitted() {
        assertThat(coreAfterAppend(AppendOutcome.FAILED_BUT_COMMITTED).events())
                .containsExactly("leading", "failed", "first", "second");
    }

    @Test
    void aLateAppendIsCommittedAfterItsProposersNextAppend() {
        assertThat(coreAfterAppend(AppendOutcome.FAILED_AND_COMMITTED_LATER).events())
                .containsExactly("leading", "failed", "second", "first");
    }

    @Test
    void aLostAppendIsReportedAndNeverSeen() {
        assertThat(coreAfterAppend(AppendOutcome.FAILED_AND_LOST).events())
                .containsExactly("leading", "failed", "second");
    }

    @Test
    void anEntryThatALowerLayerRetriedIsDeliveredTwice() {
        assertThat(coreAfterAppend(AppendOutcome.COMMITTED_TWICE).events())
                .containsExactly("leading", "first", "first", "second");
    }

    @Test
    void aLeaderDeposedDuringAnAppendIsNotifiedAndRejectedUntilItLeadsAgain() {
        List<String> events = coreAfterAppend(AppendOutcome.LEADER_LOST).events();
        assertThat(events).startsWith("leading", "lost");
        assertThat(events.subList(2, events.size())).contains("failed", "leading");
        assertThat(events).doesNotContain("second");
        assertThat(Collections.frequency(events, "first")).isLessThanOrEqualTo(1);
    }

    @Test
    void aProcessThatIsBehindHasEverythingBeforeItLeads() {
        start(member);
        seconds(1);
        for (int i = 0; i < 4; i++) {
            append(member, "e" + i);
        }
        seconds(1);
        Set<Integer> initialSizes = new TreeSet<>();
        for (int starts = 0; starts < 30; starts++) {
            host.kill();
            RecordingCore core = start(member).core();
            initialSizes.add(core.state().size());
            seconds(1);
            assertThat(core.events()).containsExactly("e0", "e1", "e2", "e3", "leading");
        }
        assertThat(initialSizes).containsExactly(0, 1, 2, 3, 4);
    }

    /** Random append outcomes, lost leaders and killed processes, with two proposals in flight most of the time. */
    @Test
    void everyRestartReplaysTheSameLogAndNoEntryIsLostSilently() {
        Set<AppendOutcome> seen = EnumSet.noneOf(AppendOutcome.class);
        for (int seed = 1; seed <= 200; seed++) {
            World randomWorld = new World(seed);
            SimHost machine = new SimHost(randomWorld, "coordinator", 5000, 0);
            SimLog unreliable = new SimLog(
                    randomWorld, SimSettings.draw(seed, 60, Rules.ALL), (from, to) -> false);
            SimLogMember only = unreliable.join(machine);
            List<String> appended = new ArrayList<>();
            List<AppendOutcome> outcomes = new ArrayList<>();
            unreliable.setOutcomes(entry -> {
                outcomes.add(AppendOutcome.draw(randomWorld.machines(), 30));
                return outcomes.get(outcomes.size() - 1);
            });
            List<String> history = List.of();
            for (int starts = 0; starts < 4; starts++) {
                RecordingCore core = start(only).core();
                for (int i = 0; i < 30; i++) {
                    if (core.events().contains("leading")) {
                        appended.add(starts + "." + i);
                        append(only, starts + "." + i);
                    }
                    if (randomWorld.machines().nextInt(20) == 0) {
                        unreliable.loseLeader();
                    }
                    randomWorld.runUntil(
                            randomWorld.now() + randomWorld.machines().nextLong(30_000_000L));
                }
                randomWorld.runUntil(
                        randomWorld.now() + randomWorld.machines().nextLong(3 * SECOND));
                assertThat(core.state()).as("seed %d", seed).isSubsetOf(appended);
                assertSameOrder(history, core.state());
                history = core.state();
                assertCommittedOrFailureReported(core, appended, starts);
                seen.addAll(outcomes);
                machine.kill();
            }
        }
        assertThat(seen).containsExactlyInAnyOrder(AppendOutcome.values());
    }

    /** One list must be a prefix of the other: a lagging process has not received the rest yet. */
    private static void assertSameOrder(List<String> one, List<String> other) {
        int common = Math.min(one.size(), other.size());
        assertThat(one.subList(0, common)).isEqualTo(other.subList(0, common));
    }

    /** Every append of this process was committed, or its proposer was notified of a failure or that it was deposed. */
    private static void assertCommittedOrFailureReported(
            RecordingCore core, List<String> appended, int starts) {
        long missing = appended.stream()
                .filter(entry -> entry.startsWith(starts + "."))
                .filter(entry -> !core.state().contains(entry))
                .count();
        long failureReports = core.events().stream()
                .filter(what -> what.equals("failed") || what.equals("lost"))
                .count();
        assertThat(missing == 0 || failureReports > 0).isTrue();
    }
}
