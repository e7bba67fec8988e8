package io.ringkv.node.core.replication.replica;

import static io.ringkv.node.core.Messages.record;
import static io.ringkv.node.core.Messages.replicate;
import static io.ringkv.node.core.Messages.termBump;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

/** A replica decodes and applies a message a few operations at a time. */
class LongMessageTest {
    private static final int RECORDS = 100;

    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));

    @BeforeEach
    void bringInSync() {
        node.requestFrom("n2", termBump(0, 5, 0, 0));
    }

    private static Request message(LongStream sequences) {
        return replicate(
                1,
                sequences
                        .mapToObj(sequence -> record(5, sequence, "value"))
                        .toArray(ReplicatedRecord[]::new));
    }

    @Test
    void a_refusal_names_the_position_of_its_record_in_the_stream() {
        LongStream withRepetition = LongStream.concat(
                LongStream.rangeClosed(1, 70), LongStream.rangeClosed(70, RECORDS - 1));

        Reply reply = node.requestFrom("n2", message(withRepetition));

        assertThat(reply.longField("pos", -1)).isEqualTo(RECORDS + 1);
        assertThat(reply.items())
                .extracting(item -> item.longField("pos", -1))
                .containsExactly(71L);
        assertThat(node.core.position(SLOT)).isEqualTo(RECORDS - 1);
    }

    @Test
    void a_corrupt_record_near_the_end_is_not_applied() {
        Request request = message(LongStream.rangeClosed(1, RECORDS));
        request.requiredValue()[request.requiredValue().length - 5] ^= 1;

        assertThatThrownBy(() -> node.requestFrom("n2", request)).hasMessageContaining("checksum");
        assertThat(node.core.position(SLOT)).isLessThan(RECORDS);
    }

    @Test
    void a_message_with_a_wrong_count_gets_no_acknowledgement() {
        Request request = message(LongStream.rangeClosed(1, RECORDS)).toBuilder()
                .option(Option.COUNT, RECORDS + 1)
                .build();

        assertThatThrownBy(() -> node.requestFrom("n2", request)).hasMessageContaining("--count");
    }
}
