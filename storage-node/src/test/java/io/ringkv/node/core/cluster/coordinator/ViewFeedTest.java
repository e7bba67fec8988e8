package io.ringkv.node.core.cluster.coordinator;

import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.junit.jupiter.api.Test;

class ViewFeedTest {
    private static final View FIRST = view(5, 5, "n1", "n1");
    private static final View SECOND = view(6, 6, "n2", "n1");
    private static final View THIRD = view(7, 7, "n3", "n1");

    private final ScriptedNode node = new ScriptedNode();

    private static Push delta(View before, View view) {
        return Push.of("VIEW")
                .with("base", Long.toString(before.epoch()))
                .withBlock(ViewCodec.encodeChange(before, view));
    }

    private void pushed(Push push) {
        node.turn(() -> node.core.push(node.now(), node.coordinator(), push));
    }

    @Test
    void each_delta_applies_to_the_previous_view() {
        node.register(FIRST);
        pushed(delta(FIRST, SECOND));
        pushed(delta(SECOND, THIRD));
        assertThat(node.core.epoch()).isEqualTo(7);
    }

    @Test
    void a_missed_delta_triggers_a_fetch_of_the_full_view() {
        node.register(FIRST);
        pushed(delta(SECOND, THIRD));
        assertThat(node.core.epoch()).isEqualTo(5);
        node.coordinatorReplies(node.toCoordinator(Verb.GET_VIEW), ViewReplies.view(THIRD, 0));
        assertThat(node.core.epoch()).isEqualTo(7);
        View fourth = view(8, 8, "n1", "n1");
        pushed(delta(THIRD, fourth));
        assertThat(node.core.epoch()).isEqualTo(8);
    }

    /** It may arrive before the reply to the registration, so its log message must contain the advice itself. */
    @Test
    void the_view_of_another_cluster_is_rejected_with_advice_in_the_log() {
        node.register(FIRST);
        View foreign = new View(
                "another", "", 9, 3, 100, FIRST.members(), FIRST.assignedSlots(), EpochGaps.NONE);
        pushed(Push.of("VIEW").with("base", "0").withBlock(ViewCodec.encode(foreign)));
        node.coordinatorReplies(node.toCoordinator(Verb.GET_VIEW), ViewReplies.view(foreign, 0));
        assertThat(node.core.epoch()).isEqualTo(5);
        assertThat(node.journal)
                .anySatisfy(line -> assertThat(line)
                        .contains(
                                "reads and writes continue without this coordinator",
                                "belongs to cluster " + FIRST.clusterId(),
                                "the coordinator serves another",
                                "--rebuild"));
    }
}
