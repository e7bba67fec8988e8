package io.ringkv.node.core.execution.serving;

import static io.ringkv.node.core.ScriptedNode.KEY;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.request.codec.ParsedLines;
import io.ringkv.redis.request.Route;

import org.junit.jupiter.api.Test;

/** An {@code MGET} that reaches the node as one request. */
class MgetTest {
    private static final String MGET = " MGET " + KEY + " {" + KEY + "}other";

    @Test
    void it_waits_for_the_commit_of_the_rows_that_it_has_read() {
        ScriptedPrimary primary = ScriptedPrimary.create();
        primary.send("PUT --epoch=5 " + KEY + " new");
        primary.node.client(ParsedLines.typed("CALL" + MGET).with(Route.Scope.SPLIT));

        primary.node.confirms("n2");
        assertThat(primary.node.clientReplies()).isEmpty();

        primary.acknowledgeAll();
        primary.node.seconds(0.01);
        assertThat(primary.node.lastClientReply().block()).asString(UTF_8).contains("new");
    }

    @Test
    void a_command_whose_replies_cannot_be_merged_is_not_split() {
        ScriptedPrimary primary = ScriptedPrimary.create();
        primary.node.client(ParsedLines.typed("CALL RENAME a b").with(Route.Scope.PER_PRIMARY));
        assertThat(primary.node.lastClientReply().errorCode()).isEqualTo("BAD_ARGUMENT");
    }
}
