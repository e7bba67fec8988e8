package io.ringkv.runtime.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PipelineBudgetTest {
    private static Reply value(int bytes) {
        return Reply.value(new byte[bytes]);
    }

    @Test
    void aRequestCountsUntilItsReplyIsSent() {
        PipelineBudget budget = new PipelineBudget(40, 1 << 30);
        for (int i = 0; i < 40; i++) {
            budget.arrived(i, 0);
        }
        assertThat(budget.full()).isTrue();
        for (int i = 39; i >= 0; i--) {
            budget.replied(i, value(1));
        }
        assertThat(budget.full()).isTrue();
        for (int i = 0; i < 20; i++) {
            budget.sent(i);
        }
        assertThat(budget.halfEmpty()).isTrue();
    }

    @Test
    void fewerRequestsAreAdmittedWhenRepliesAreLarge() {
        PipelineBudget budget = new PipelineBudget(1000, 1000);
        int sequence = 0;
        for (; sequence < 100; sequence++) {
            budget.arrived(sequence, 1);
            budget.replied(sequence, value(200));
            budget.sent(sequence);
        }
        int admitted = 0;
        for (; !budget.full(); admitted++) {
            budget.arrived(sequence + admitted, 1);
        }
        assertThat(admitted).isBetween(4, 6);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusalsAndConflictsDoNotDeepenAPipelineOfLargeValues(boolean isConflict) {
        Reply failure = isConflict
                ? Reply.conflict()
                : Reply.error(ErrorCode.OVERLOADED, "too many large values");
        PipelineBudget budget = new PipelineBudget(1000, 1000);
        for (int sequence = 0; sequence < 100; sequence++) {
            budget.arrived(sequence, 1);
            budget.replied(sequence, sequence == 0 ? value(200) : failure);
            budget.sent(sequence);
        }
        assertThat(budget.expectedReplyBytes()).isEqualTo(200);
    }

    @Test
    void repliesMayBeSentInAnyOrder() {
        PipelineBudget budget = new PipelineBudget(4, 1 << 20);
        for (int i = 0; i < 4; i++) {
            budget.arrived(i, 10);
        }
        for (int i : new int[] {3, 1}) {
            budget.replied(i, value(1));
            budget.sent(i);
        }
        assertThat(budget.full()).isFalse();
        assertThat(budget.halfEmpty()).isTrue();
        for (int i = 4; i < 40; i++) {
            budget.arrived(i, 10);
            budget.replied(i, value(1));
            budget.sent(i);
        }
        assertThat(budget.halfEmpty()).isTrue();
    }
}
