package io.ringkv.node.core.cluster.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestViews;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Node n2 sends frames of messages to n1, and sends them again if it gets no acknowledgement (rule P3). */
class MessageLinksTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, MemberState.UP));

    private static View view(long epoch, MemberState stateOfN2) {
        List<Member> members = List.of(
                TestViews.member("n1"),
                TestViews.member("n2", stateOfN2, 0),
                TestViews.member("n3"));
        return new View(
                "c",
                "",
                epoch,
                3,
                100,
                members,
                TestViews.view(5, 5, "n3", "n3").assignedSlots(),
                EpochGaps.NONE);
    }

    private static Request.Builder firstFrame(long stream) {
        return Request.builder(Verb.MESSAGES)
                .option(Option.ROUND, stream)
                .option(Option.POS, 1)
                .value(new byte[] {'C'});
    }

    private Reply sendFirstFrame(long stream) {
        return node.requestFrom("n2", firstFrame(stream).build());
    }

    @Test
    void the_first_frame_of_a_dropped_stream_does_not_start_it_again() {
        assertThat(sendFirstFrame(1).isOk()).isTrue();
        assertThat(sendFirstFrame(1).isOk()).isTrue();

        node.disconnect(node.to("n2"));
        node.push(view(6, MemberState.DOWN));
        node.seconds(0.5);

        assertThat(sendFirstFrame(1).isError(ErrorCode.STALE_EPOCH)).isTrue();
        assertThat(sendFirstFrame(2).isOk()).isTrue();
    }

    @Test
    void a_gap_is_reported_after_two_nodes_have_taken_each_other_for_dead() throws RespException {
        sendFirstFrame(1);
        node.requestFrom("n3", firstFrame(1).build());
        node.seconds(0.1);
        List<byte[]> publish = Stream.of("PUBLISH", "news", "1")
                .map(word -> word.getBytes(UTF_8))
                .toList();
        node.client(Request.call(RedisCommands.TABLE.parse(publish)).toBuilder());
        assertThat(node.lastClientReply()).matches(Reply::isOk);
        node.disconnect(node.to("n2"));
        node.push(view(6, MemberState.DOWN));
        node.seconds(0.5);

        node.requestFrom("n2", firstFrame(2).option(Option.RESEND).build());
        node.push(view(7, MemberState.UP));
        node.seconds(0.5);
        node.connectPeer("n2");
        node.seconds(0.1);

        assertThat(node.newestTo("n2", Verb.MESSAGES).has(Option.GAP)).isTrue();
    }
}
