package io.ringkv.coordinator.core.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.ScriptedCoordinator;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/** A coordinator of this release leads a cluster of format 4 with three nodes. */
class FullStopUpgradeTest {
    private static final int OLD = 4;

    private final Cluster cluster = Cluster.formed(3, 3, OLD);
    private ScriptedCoordinator coordinator = ScriptedCoordinator.leading(cluster);
    private long connection = 100;

    private Reply start(int node) {
        return coordinator.register(++connection, "n" + node, 10 + node);
    }

    private String status() {
        return coordinator.send(9, Request.of(Verb.STATUS)).toString();
    }

    @Test
    void the_format_is_raised_as_soon_as_all_nodes_have_started() {
        assertThat(start(1).text()).contains("waits for its servers");
        start(2);
        coordinator.seconds(1);
        assertThat(coordinator.log.appended).isEmpty();
        assertThat(status()).contains("UNAVAILABLE");

        start(3);
        coordinator.seconds(0.1);

        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
        assertThat(start(1).isOk()).isTrue();
    }

    @Test
    void a_node_that_is_gone_only_delays_the_upgrade() {
        start(1);
        start(2);
        coordinator.seconds(9);
        assertThat(coordinator.view().format()).isEqualTo(OLD);

        coordinator.seconds(2);

        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
    }

    @Test
    void a_coordinator_alone_changes_nothing() {
        coordinator.seconds(60);

        assertThat(coordinator
                        .send(9, Request.builder(Verb.SET_USER).argument("app").build())
                        .isError())
                .isTrue();
        assertThat(coordinator.log.appended).isEmpty();
    }

    @Test
    void an_old_node_that_was_left_running_gets_the_advice_and_blocks_every_change() {
        start(1);
        start(2);
        for (int second = 0; second < 30; second++) {
            assertThat(coordinator.hello(++connection, "n3", OLD).text())
                    .contains("0.5.0 first, or stop all servers");
            coordinator.seconds(1);
        }
        assertThat(coordinator.log.appended).isEmpty();
        assertThat(List.of(status(), start(1).text()))
                .allMatch(text ->
                        text.contains("still runs on node n3") && text.contains("0.5.0 first"));

        start(3);
        coordinator.seconds(0.1);

        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
    }

    @Test
    void an_old_coordinator_blocks_the_upgrade_even_if_another_is_down() {
        cluster.apply(List.of(new MetadataRecord.CoordinatorsChanged(ScriptedCoordinator.THREE)));
        coordinator = ScriptedCoordinator.leading(cluster);
        coordinator.setHelloReply("h1:5000", Optional.empty());
        coordinator.setHelloReply("h2:5000", Optional.empty());
        coordinator.setHelloReply("h3:5000", Optional.of(Reply.ok().with("format", OLD)));
        List.of(1, 2, 3).forEach(this::start);
        coordinator.seconds(30);
        assertThat(status()).contains("still runs on coordinator c3");

        coordinator.setHelloReply("h3:5000", Optional.empty());
        coordinator.seconds(11);

        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
    }
}
