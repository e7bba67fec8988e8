package io.ringkv.node.core.cluster.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestViews;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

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
                        EpochGaps.NONE)
                .withFormat(Formats.NEWEST);
    }

    private Reply sendFirstFrame(long stream) {
        return node.requestFrom(
                "n2",
                Request.builder(Verb.MESSAGES)
                        .option(Option.ROUND, stream)
                        .option(Option.POS, 1)
                        .value(new byte[] {'C'})
                        .build());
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
}
