package io.ringkv.node.core.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.record.RequestId;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;

class RememberedSessionsTest {

    private final RememberedSessions sessions = new RememberedSessions();

    private static RequestId id(long createdMs, long number) {
        return new RequestId(createdMs, 7, number);
    }

    @Test
    void an_id_above_all_of_its_session_is_new() {
        sessions.add(id(1000, 5));
        sessions.add(id(1000, 3));
        assertThat(sessions.mayHave(id(1000, 5))).isTrue();
        assertThat(sessions.mayHave(id(1000, 6))).isFalse();
    }

    @Test
    void sessions_of_the_same_moment_are_told_apart() {
        sessions.add(id(1000, 5));
        assertThat(sessions.mayHave(new RequestId(1000, 8, 5))).isFalse();
    }

    @Test
    void any_id_of_a_session_that_was_crowded_out_may_be_there_and_of_those_before_it() {
        for (int i = 0; i <= RememberedSessions.SESSIONS_MAX; i++) {
            sessions.add(id(1000 + i, 1));
        }
        assertThat(sessions.mayHave(id(1000, 9))).isTrue();
        assertThat(sessions.mayHave(id(999, 9))).isTrue();
        assertThat(sessions.mayHave(id(1001, 9))).isFalse();
        assertThat(sessions.mayHave(id(5000, 9))).isFalse();
        assertThat(sessions.oldestMs()).isEqualTo(1000);
    }

    @Test
    void a_session_that_was_crowded_out_may_have_more_than_what_came_of_it_since() {
        for (int i = 0; i < RememberedSessions.SESSIONS_MAX; i++) {
            sessions.add(new RequestId(1000, i, 5));
        }
        sessions.add(new RequestId(1000, 99, 5));
        sessions.add(new RequestId(1000, 0, 3));
        assertThat(sessions.mayHave(new RequestId(1000, 0, 5))).isTrue();
    }

    @Test
    void one_that_began_before_all_that_have_a_place_gets_none() {
        for (int i = 0; i < RememberedSessions.SESSIONS_MAX; i++) {
            sessions.add(id(1000 + i, 1));
        }
        sessions.add(id(10, 1));
        assertThat(sessions.mayHave(id(10, 1))).isTrue();
        assertThat(sessions.mayHave(id(1000, 2))).isFalse();
    }

    @Test
    void whatever_was_added_may_be_there() {
        Random random = new Random(1);
        Set<RequestId> added = new HashSet<>();
        for (int i = 0; i < 10_000; i++) {
            RequestId id =
                    new RequestId(random.nextInt(40), random.nextInt(3), random.nextInt(10_000));
            sessions.add(id);
            added.add(id);
        }
        assertThat(added).allMatch(sessions::mayHave);
    }

    @Test
    void sessions_that_began_before_the_floor_are_over_and_the_others_stay() {
        sessions.add(id(1000, 5));
        sessions.add(id(2000, 5));
        sessions.forgetBelow(1500, 3);
        assertThat(sessions.mayHave(id(1000, 5))).isFalse();
        assertThat(sessions.mayHave(id(2000, 5))).isTrue();
        assertThat(sessions.oldestMs()).isEqualTo(2000);
        assertThat(sessions.ids()).as("never more than before").isEqualTo(2);
    }

    @Test
    void what_was_crowded_out_is_over_once_the_floor_is_above_it() {
        for (int i = 0; i <= RememberedSessions.SESSIONS_MAX; i++) {
            sessions.add(id(1000 + i, 1));
        }
        sessions.forgetBelow(1000, 0);
        assertThat(sessions.mayHave(id(1000, 9))).isTrue();
        assertThat(sessions.oldestMs()).isEqualTo(1000);
        sessions.forgetBelow(1001, 0);
        assertThat(sessions.mayHave(id(1000, 9))).isFalse();
        assertThat(sessions.oldestMs()).isEqualTo(1001);
    }
}
