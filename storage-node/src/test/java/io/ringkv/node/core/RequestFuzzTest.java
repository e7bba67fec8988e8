package io.ringkv.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.scripted.RandomRequests;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An exception of the core stops the node, so no request of a client may cause one. */
class RequestFuzzTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void a_node_survives_any_request(long seed) {
        ScriptedPrimary primary = ScriptedPrimary.create();
        new RandomRequests(seed).send(1_000, request -> {
            primary.node.client(request.toBuilder());
            primary.acknowledgeAndConfirm();
        });
        primary.runFor(2);
        assertThat(primary.node.clientReplies()).hasSizeGreaterThan(500);
    }
}
