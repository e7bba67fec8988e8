package io.ringkv.coordinator.core;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import org.junit.jupiter.api.Test;
import io.ringkv.protocol.Verb;
import static org.assertj.core.api.Assertions.assertThat;

class InitialLoadTest {
    private static Reply announce(ScriptedCoordinator coordinator, String server) {
        return coordinator.send(9, Request.builder(Verb.SET_CONFIG).argument("initial-load").argument(server).build());
    }

    @Test
    void onlyTheFirstServerMayLoadAndItMayAskAgain() {
        ScriptedCoordinator coordinator = new ScriptedCoordinator();

        assertThat(announce(coordinator, "s1").isOk()).isTrue();
        assertThat(coordinator.view().format()).isEqualTo(Formats.NEWEST);
        assertThat(announce(coordinator, "s2").text()).contains("s1 is loading");
        assertThat(announce(coordinator, "s1").isOk()).isTrue();
    }

    @Test
    void aClusterThatMayHaveTakenWritesRefuses() {
        assertThat(announce(ScriptedCoordinator.ofThree(), "s1").text()).contains("has already formed");
    }
}
