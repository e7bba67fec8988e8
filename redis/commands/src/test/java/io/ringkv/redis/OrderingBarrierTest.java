package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OrderingBarrierTest {
    private static final Request PUT = Request.of(Verb.PUT, new byte[1], new byte[7]);

    private final OrderingBarrier barrier = new OrderingBarrier();

    @ParameterizedTest
    @EnumSource(names = {"SCAN", "COUNT", "DELETE_ALL"})
    void a_keyspace_wide_request_neither_overtakes_a_write_nor_is_overtaken(Verb verb) {
        Request keyspaceWide = Request.of(verb);
        assertThat(barrier.tryStart(PUT, false)).isTrue();
        assertThat(barrier.tryStart(PUT, true)).isTrue();

        assertThat(barrier.tryStart(keyspaceWide, true)).isFalse();
        assertThat(barrier.release()).isSameAs(keyspaceWide);
        assertThat(barrier.tryStart(keyspaceWide, false)).isTrue();

        assertThat(barrier.tryStart(PUT, true)).isFalse();
        assertThat(barrier.heldBytes()).isEqualTo(7);
        assertThat(barrier.release()).isSameAs(PUT);
        assertThat(barrier.hasWaitingRequest()).isFalse();
    }

    @Test
    void list_users_waits_for_set_user() {
        Request change = Request.builder(Verb.SET_USER).argument("a").build();
        assertThat(barrier.tryStart(change, false)).isTrue();
        assertThat(barrier.tryStart(Request.of(Verb.LIST_USERS), true)).isFalse();
    }

    @Test
    void the_deletes_of_all_databases_begin_together_and_a_count_waits_for_them() {
        assertThat(barrier.tryStart(Request.of(Verb.DELETE_ALL), false)).isTrue();
        assertThat(barrier.tryStart(Request.of(Verb.DELETE_ALL), true)).isTrue();
        assertThat(barrier.tryStart(Request.of(Verb.COUNT), true)).isFalse();
    }
}
