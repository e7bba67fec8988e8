package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.core.NodeBacklog;
import io.ringkv.node.core.config.NodeBounds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundedQueuesTest {
    private static final long SLACK_BYTES = 64 << 10;
    private static final NodeBounds BOUNDS = NodeBounds.DEFAULT;
    private static final long IDS_BYTES = 500_000L * 41;

    private final BoundedQueues invariant = new BoundedQueues(BOUNDS);

    /** Reports a backlog that exceeds each limit by the given amount. */
    private void reportExcess(long requests, long reserved, long toPeer, long transfers) {
        invariant.turnEnded(
                "n1",
                new NodeBacklog(
                        BOUNDS.openOperationsMax() + requests,
                        BOUNDS.memoryBytes() + SLACK_BYTES + reserved,
                        BOUNDS.peerBacklogBytes() + SLACK_BYTES + toPeer,
                        BOUNDS.transferInFlightBytes() + SLACK_BYTES + IDS_BYTES + transfers));
    }

    @ParameterizedTest
    @CsvSource({"1,0,0,0", "0,1,0,0", "0,0,1,0", "0,0,0,1"})
    void each_bound_may_be_reached_but_not_exceeded(
            long requests, long reserved, long toPeer, long transfers) {
        reportExcess(0, 0, 0, 0);
        assertThatThrownBy(() -> reportExcess(requests, reserved, toPeer, transfers))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("n1 holds");
    }
}
