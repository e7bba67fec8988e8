package io.ringkv.node.core.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

class EarlyRequestsTest {
    private final MemoryBudget budget = new MemoryBudget(128 << 20);
    private final EarlyRequests early = new EarlyRequests(budget.openAccount());

    private static EarlyRequests.EarlyRequest earlyRequest(long connection, Verb verb, int bytes) {
        return new EarlyRequests.EarlyRequest(
                0,
                new InboundPeer("n" + connection, connection, connection),
                1,
                Request.builder(verb).value(new byte[bytes]).build());
    }

    @Test
    void only_the_newest_request_per_verb_and_connection_is_kept() {
        EarlyRequests.EarlyRequest older = earlyRequest(1, Verb.TAKE_OVER, 10);
        EarlyRequests.EarlyRequest newer = earlyRequest(1, Verb.TAKE_OVER, 20);
        EarlyRequests.EarlyRequest other = earlyRequest(2, Verb.TAKE_OVER, 10);
        assertThat(early.defer(older)).isEmpty();
        assertThat(early.defer(other)).isEmpty();
        assertThat(early.defer(newer)).containsExactly(older);
        assertThat(early.takeAll()).containsExactlyInAnyOrder(other, newer);
        assertThat(early.takeAll()).isEmpty();
    }

    @Test
    void no_more_bytes_wait_than_the_bound_however_many_connections_there_are() {
        int kept = 0;
        while (early.defer(earlyRequest(kept, Verb.TAKE_OVER, 1_000_000)).isEmpty()) {
            kept++;
        }
        assertThat(kept * 1_000_000L).isLessThan(budget.reserveBytes());
        early.forget(0);
        assertThat(early.defer(earlyRequest(99, Verb.TAKE_OVER, 1_000_000))).isEmpty();
        assertThat(early.takeAll()).hasSize(kept);
        assertThat(early.defer(earlyRequest(1, Verb.TAKE_OVER, 1_000_000))).isEmpty();
    }

    @Test
    void a_request_that_does_not_fit_is_returned_with_the_one_that_it_replaces() {
        EarlyRequests.EarlyRequest small = earlyRequest(1, Verb.TAKE_OVER, 10);
        EarlyRequests.EarlyRequest large =
                earlyRequest(1, Verb.TAKE_OVER, (int) budget.reserveBytes());
        assertThat(early.defer(small)).isEmpty();
        assertThat(early.defer(large)).containsExactly(small, large);
        assertThat(early.takeAll()).isEmpty();
    }
}
