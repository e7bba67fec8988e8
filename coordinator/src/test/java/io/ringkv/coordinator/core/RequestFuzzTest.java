package io.ringkv.coordinator.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.scripted.RandomRequests;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An exception of the core stops the coordinator, so no request of a client may cause one. */
class RequestFuzzTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void a_coordinator_survives_any_request(long seed) {
        ScriptedCoordinator coordinator = ScriptedCoordinator.ofThree();
        long[] sequence = {0};
        new RandomRequests(seed).send(500, request -> {
            coordinator.core.request(coordinator.now(), 8, sequence[0]++, request);
            coordinator.seconds(0.05);
        });
        assertThat(coordinator.send(9, Request.of(Verb.STATUS)).isOk()).isTrue();
    }
}
