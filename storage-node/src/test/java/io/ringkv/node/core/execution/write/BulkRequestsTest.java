package io.ringkv.node.core.execution.write;

import static io.ringkv.node.core.ScriptedNode.KEY;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.List;

class BulkRequestsTest {
    private final ScriptedPrimary primary = ScriptedPrimary.create();

    private static Request.Builder zadd(String key, int members, int memberBytes) {
        Request.Builder zadd = Request.builder(Verb.CALL).argument("ZADD").argument(key);
        for (int i = 0; i < members; i++) {
            zadd.argument("1").argument(i + "m".repeat(memberBytes));
        }
        return zadd;
    }

    /** Returns whether the command has gone to the background. */
    private boolean add(String key, int members, int memberBytes) {
        int replies = primary.node.clientReplies().size();
        primary.node.client(zadd(key, members, memberBytes));
        boolean isLong = primary.node.background.waiting() > 0;
        if (isLong) {
            primary.node.runScript();
        }
        primary.node.seconds(0.1);
        primary.acknowledgeAndConfirm();
        assertThat(primary.node.clientReplies())
                .hasSize(replies + 1)
                .last()
                .matches(reply -> reply.isOk());
        return isLong;
    }

    @Test
    void after_a_long_write_only_those_of_its_size_to_its_key_skip_the_event_loop() {
        assertThat(add(KEY, 400, 0)).isFalse();
        assertThat(add(KEY, 400, 2_000)).isTrue();

        assertThat(add(KEY, 400, 0)).isTrue();
        assertThat(add(KEY, 399, 0)).isFalse();
        assertThat(add("{" + KEY + "}other", 400, 0)).isFalse();

        primary.node.seconds(0.5);
        assertThat(add(KEY, 400, 0)).as("half a second later").isFalse();
    }

    @Test
    void a_pipeline_of_such_writes_is_not_tried_as_a_group() {
        assertThat(add(KEY, 400, 2_000)).isTrue();
        primary.node.client(Request.builder(Verb.CALL).argument("DEL").argument(KEY));

        primary.node.pipeline(List.of(zadd(KEY, 400, 0), zadd(KEY, 400, 0)));

        assertThat(primary.node.background.waiting()).isOne();
    }

    @Test
    void moving_a_few_hundred_members_of_a_cached_set_stays_on_the_event_loop() {
        add(KEY, 20_000, 10);
        Request.Builder move = Request.builder(Verb.CALL).argument("ZADD").argument(KEY);
        for (int i = 0; i < 250; i++) {
            String member = 80 * i + "m".repeat(10);
            primary.node.client(
                    Request.builder(Verb.CALL).argument("ZRANK").argument(KEY).argument(member));
            move.argument("2").argument(member);
        }

        primary.node.client(move);

        assertThat(primary.node.background.waiting()).isZero();
    }
}
