package io.ringkv.cli.command.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What {@code kv doctor} says about the loss of each region. */
class RegionChecksTest {
    private final List<Member> nodes = new ArrayList<>();

    /** Adds the nodes n1, n2, ..., each on the host of the same name. All are replicas of the same ten slots. */
    private void nodesAt(String... locations) {
        for (String location : locations) {
            String id = "n" + (nodes.size() + 1);
            nodes.add(new Member(id, "d" + id, 1, id, 7, location, 1, MemberState.UP, 0, false));
        }
    }

    private List<String> findings(Finding.Level level, String... coordinatorHosts) {
        Assignment assignment = new Assignment(
                1, "n1", 1, nodes.stream().map(Member::disk).toList(), List.of(), false, List.of());
        View view = new View(
                "k1",
                "test",
                1,
                nodes.size(),
                100,
                nodes,
                List.of(new View.AssignedSlots(assignment, SlotSet.parse("0-9"))),
                EpochGaps.NONE,
                Stream.of(coordinatorHosts)
                        .map(host -> new Coordinator("c-" + host, host, 8))
                        .toList());
        return RegionChecks.of(view).stream()
                .filter(finding -> finding.level() == level)
                .map(finding -> finding.subject() + ": " + finding.text())
                .toList();
    }

    private List<String> problems() {
        return findings(Finding.Level.WRONG, "n1", "n2", "n3");
    }

    @Test
    void aClusterWithoutRegionsHasNoFindings() {
        nodesAt("a", "b", "");
        assertThat(Finding.Level.values())
                .allMatch(level -> findings(level, "n1").isEmpty());
    }

    @Test
    void anyOfThreeRegionsMayBeLost() {
        nodesAt("eu/a", "us/a", "ap/a");
        assertThat(problems()).isEmpty();
        assertThat(findings(Finding.Level.FINE, "n1", "n2", "n3")).hasSize(3);
    }

    @Test
    void aRegionWithAMajorityCanLoseWrites() {
        nodesAt("eu/a", "eu/b", "us/a");
        assertThat(problems())
                .containsExactly(
                        "region eu: its loss would block the writes of 10 slots, and could lose acknowledged writes of 10");
    }

    @Test
    void whileOneRegionIsDownTheOthersAreNeeded() {
        nodesAt("eu/a", "us/a", "ap/a");
        nodes.set(0, nodes.get(0).withState(MemberState.DOWN));
        assertThat(problems())
                .containsExactly(
                        "region ap: its loss would block the writes of 10 slots",
                        "region us: its loss would block the writes of 10 slots");
    }

    @Test
    void theRegionOfTheOnlyCoordinatorIsNeeded() {
        nodesAt("eu/a", "us/a", "ap/a");
        assertThat(findings(Finding.Level.WRONG, "n2"))
                .singleElement()
                .asString()
                .startsWith("region us: its loss would leave no majority of the coordinators");
    }

    @Test
    void oneCoordinatorIsTooFewWhereverItRuns() {
        nodesAt("eu/a", "us/a", "ap/a");
        assertThat(findings(Finding.Level.WRONG, "elsewhere"))
                .singleElement()
                .asString()
                .endsWith("no failover");
    }

    @Test
    void serversWithoutAKnownRegionAreReported() {
        nodesAt("eu/a", "us/a", "a");
        assertThat(problems()).containsExactly("regions: some nodes have no region");
        assertThat(findings(Finding.Level.NOTE, "n1", "n2", "elsewhere"))
                .singleElement()
                .asString()
                .startsWith("coordinator c-elsewhere");
    }
}
