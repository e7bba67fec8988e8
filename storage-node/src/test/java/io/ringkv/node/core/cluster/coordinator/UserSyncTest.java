package io.ringkv.node.core.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

class UserSyncTest {
    @Test
    void rules_that_exceed_a_line_are_refused_by_the_node() {
        ScriptedPrimary primary = ScriptedPrimary.create();
        primary.node.client(
                Request.builder(Verb.SET_USER).argument("app").argument("~" + "x".repeat(10_000)));
        assertThat(primary.node.lastClientReply().isError(ErrorCode.TOO_LARGE)).isTrue();
    }
}
