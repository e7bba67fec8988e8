package io.ringkv.node.core.service.transaction.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class CommitGroupDecisionTest {
    private static final List<List<Integer>> SLOTS_BY_BATCH =
            List.of(List.of(1, 2), List.of(2, 3), List.of(1));

    @Test
    void only_the_batches_before_the_first_lost_intent_commit() {
        assertThat(CommitGroupDecision.countCompleteBatches(
                        SLOTS_BY_BATCH, Map.of(1, 3, 2, 2, 3, 2)))
                .isEqualTo(3);
        assertThat(CommitGroupDecision.countCompleteBatches(
                        SLOTS_BY_BATCH, Map.of(1, 3, 2, 1, 3, 2)))
                .isEqualTo(1);
        assertThat(CommitGroupDecision.countCompleteBatches(SLOTS_BY_BATCH, Map.of(1, 3, 3, 2)))
                .isZero();
    }
}
