package io.ringkv.node.core.request.pending;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.record.RequestId;

import org.junit.jupiter.api.Test;

class AcknowledgedRequestsTest {
    private final AcknowledgedRequests acknowledged = new AcknowledgedRequests();

    private static RequestId id(long session, long number) {
        return new RequestId(1000, session, number);
    }

    @Test
    void all_ids_up_to_the_highest_settled_number_of_a_session_are_acknowledged() {
        acknowledged.acknowledgeUpTo(id(7, 6), 5);
        acknowledged.acknowledgeUpTo(id(7, 4), 3);
        assertThat(acknowledged.has(id(7, 5))).isTrue();
        assertThat(acknowledged.has(id(7, 6))).isFalse();
        assertThat(acknowledged.has(id(8, 1))).isFalse();
    }

    @Test
    void the_least_recently_used_session_is_evicted() {
        acknowledged.acknowledgeUpTo(id(-1, 2), 1);
        acknowledged.acknowledgeUpTo(id(-2, 2), 1);
        for (int session = 1; session < AcknowledgedRequests.SESSIONS_MAX; session++) {
            acknowledged.acknowledgeUpTo(id(session, 2), 1);
            assertThat(acknowledged.has(id(-1, 1))).isTrue();
        }
        assertThat(acknowledged.has(id(-2, 1))).isFalse();
    }
}
