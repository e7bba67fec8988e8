package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.AppendOutcome;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** The guarantees of a cluster whose nodes fail and restart. */
@Tag("thorough")
class ScenarioTest extends Scenario {
    @Test
    void any_node_accepts_a_request_and_forwards_it() {
        assertThat(script.put(replicas.get(2), KEY, "first").status()).isEqualTo(Status.OK);
        assertThat(value()).isEqualTo("first");
    }

    @Test
    void compare_and_set_checks_the_current_version() {
        String version = ask(put("first")).field("v");
        Reply second = ask(put("second").option(Option.IF, version));
        assertThat(second.status()).isEqualTo(Status.OK);
        Reply refused = ask(put("third").option(Option.IF, version));
        assertThat(refused.status()).isEqualTo(Status.CONFLICT);
        assertThat(refused.field("v")).isEqualTo(second.field("v"));
        assertThat(value()).isEqualTo("second");
    }

    @Test
    void everything_acknowledged_survives_the_death_of_all_processes() {
        script.put(replicas.get(0), KEY, "first");
        replicas.forEach(script.cluster()::kill);
        script.cluster().coordinators().kill();
        script.seconds(1);
        script.cluster().coordinators().start();
        replicas.forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(value()).isEqualTo("first");
    }

    @Test
    void without_the_coordinator_a_nodes_status_reports_that_and_its_unreachable_peers() {
        SimHost node = replicas.get(0);
        assertThat(script.call(node, Request.of(Verb.STATUS)).field("health")).isEqualTo("HEALTHY");
        script.cluster().coordinators().kill();
        script.seconds(6);
        Reply alone = script.call(node, Request.of(Verb.STATUS));
        assertThat(alone.field("health")).isEqualTo("DEGRADED");
        assertThat(alone.toString()).contains("no coordinator answers");
        script.cluster().kill(replicas.get(1));
        script.cluster().kill(replicas.get(2));
        script.seconds(6);
        Reply last = script.call(node, Request.of(Verb.STATUS));
        assertThat(last.field("health")).isEqualTo("UNAVAILABLE");
        assertThat(last.field("unavailable")).isEqualTo(Integer.toString(script.slotCount()));
        assertThat(last.toString()).contains("does not answer " + node.name());
    }

    @Test
    void without_the_coordinator_reads_and_writes_continue() {
        script.cluster().coordinators().kill();
        for (int i = 0; i < 100; i++) {
            script.seconds(1);
            assertThat(script.put(replicas.get(i % 3), KEY, "v" + i).status()).isEqualTo(Status.OK);
            assertThat(value()).isEqualTo("v" + i);
        }
    }

    @Test
    void level_all_gets_unavailable_while_a_replica_is_down() {
        script.cluster().kill(replicas.get(2));
        script.seconds(4);
        Reply refused = ask(put("first").option(Option.LEVEL, "all"));
        assertThat(refused.errorCode()).isEqualTo("UNAVAILABLE");
        assertThat(value()).isEqualTo("NOT_FOUND");
        assertThat(ask(put("first")).field("acks")).isEqualTo("2/3");
    }

    @Test
    void a_node_becomes_up_although_the_log_lost_its_first_up_records() {
        SimHost node = replicas.get(1);
        script.cluster().kill(node);
        script.waitFor("it to be down", () -> script.memberOf(node).state() == MemberState.DOWN);
        MetadataRecord upRecord =
                new MetadataRecord.MemberStateChanged(node.name(), MemberState.UP);
        List<LogEntry> lost = new ArrayList<>();
        script.cluster().coordinators().log().setOutcomes(bytes -> {
            LogEntry entry = LogEntry.decode(bytes);
            if (lost.size() == 3 || !entry.records().contains(upRecord)) {
                return AppendOutcome.COMMITTED;
            }
            lost.add(entry);
            return AppendOutcome.FAILED_AND_LOST;
        });
        script.cluster().startNode(node, StoreHealth.INTACT);
        script.waitFor("it to be up", () -> script.memberOf(node).state() == MemberState.UP);
        assertThat(lost).hasSize(3);
        script.waitFor(
                "it to be in sync", () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
    }

    /** The machine loses power, so its connections are not closed, and it is back before its failure is detected. */
    @Test
    void a_node_whose_old_connections_are_half_open_is_admitted_and_counts_once() {
        script.put(replicas.get(0), KEY, "first");
        SimHost node = replicas.get(1);
        long before = script.memberOf(node).incarnation();
        double cut = script.now();
        StoreHealth health = script.cluster().powerCut(node);
        script.seconds(0.5);
        script.cluster().startNode(node, health);
        script.seconds(1);
        assertThat(script.memberOf(node).incarnation())
                .as("not admitted yet: it may be a duplicate process")
                .isEqualTo(before);
        script.waitFor(
                "the new incarnation to be admitted",
                () -> script.memberOf(node).incarnation() != before);
        script.waitFor(
                "a write on all replicas",
                () -> "3/3"
                        .equals(ask(put("second").option(Option.LEVEL, "all")).field("acks")));
        assertThat(script.now() - cut).as("before the old connections broke").isLessThan(10);

        script.waitFor(
                "its primary roles to return", () -> script.isPrimaryOfAllPreferredSlots(node));
        long epoch = script.cluster().view().epoch();
        script.seconds(20);
        assertThat(script.cluster().view().epoch())
                .as("the view is unchanged when the old connections break")
                .isEqualTo(epoch);
        assertThat(script.memberOf(node).state()).isEqualTo(MemberState.UP);
        assertThat(ask(put("third").option(Option.LEVEL, "all")).field("acks")).isEqualTo("3/3");
        assertThat(value()).isEqualTo("third");
    }
}
