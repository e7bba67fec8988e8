package io.ringkv.coordinator.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.settings.Setting;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

class InitialLoadTest {
    private static Reply announce(ScriptedCoordinator coordinator, String server) {
        Request request = Request.builder(Verb.SET_CONFIG)
                .argument("initial-load")
                .argument(server)
                .build();
        coordinator.core.request(coordinator.now(), 9, 0, request);
        coordinator.seconds(0.1);
        coordinator.core.endTurn(coordinator.now());
        return coordinator.network.lastReplyOn(9);
    }

    @Test
    void onlyTheFirstServerMayLoadAndItMayAskAgain() {
        ScriptedCoordinator coordinator = new ScriptedCoordinator();

        assertThat(announce(coordinator, "s1").isOk()).isTrue();
        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
        assertThat(coordinator.log.appended.stream().flatMap(entry -> entry.records().stream()))
                .filteredOn(MetadataRecord.CatalogChanged.class::isInstance)
                .map(record ->
                        ((MetadataRecord.CatalogChanged) record).catalog().settings())
                .isNotEmpty()
                .allMatch(settings -> settings.find(Setting.CROSS_SLOT) != null);
        assertThat(announce(coordinator, "s2").text()).contains("s1 is loading");
        assertThat(announce(coordinator, "s1").isOk()).isTrue();
    }

    @Test
    void aClusterThatWasNeverWrittenToAccepts() {
        ScriptedCoordinator coordinator = ScriptedCoordinator.ofThree();
        for (int i = 1; i <= 3; i++) {
            // The reply waits until the nodes enforce the setting.
            coordinator.setHeartbeat(
                    i,
                    ScriptedCoordinator.heartbeat("n" + i, i).toBuilder()
                            .option(Option.USERS, Long.MAX_VALUE >> 8)
                            .build());
        }

        assertThat(announce(coordinator, "s1").isOk()).isTrue();
    }

    @Test
    void aClusterThatHasTakenAWriteRefuses() {
        ScriptedCoordinator coordinator = ScriptedCoordinator.ofThree();
        coordinator.setHeartbeat(
                1,
                ScriptedCoordinator.heartbeat("n1", 1).toBuilder()
                        .option(Option.WRITES, 1)
                        .build());
        coordinator.seconds(1);

        assertThat(announce(coordinator, "s1").text()).contains("has been written to");
    }
}
