package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.record.RequestId;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;

class StoredSessionsTest {

    private final StoredSessions sessions = new StoredSessions();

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
    void sessions_with_the_same_creation_time_are_distinguished() {
        sessions.add(id(1000, 5));
        assertThat(sessions.mayHave(new RequestId(1000, 8, 5))).isFalse();
    }

    @Test
    void any_id_of_an_evicted_or_older_session_may_be_present() {
        for (int i = 0; i <= StoredSessions.SESSIONS_MAX; i++) {
            sessions.add(id(1000 + i, 1));
        }
        assertThat(sessions.mayHave(id(1000, 9))).isTrue();
        assertThat(sessions.mayHave(id(999, 9))).isTrue();
        assertThat(sessions.mayHave(id(1001, 9))).isFalse();
        assertThat(sessions.mayHave(id(5000, 9))).isFalse();
        assertThat(sessions.oldestMs()).isEqualTo(1000);
    }

    @Test
    void an_evicted_session_may_have_more_ids_than_were_added_since() {
        for (int i = 0; i < StoredSessions.SESSIONS_MAX; i++) {
            sessions.add(new RequestId(1000, i, 5));
        }
        sessions.add(new RequestId(1000, 99, 5));
        sessions.add(new RequestId(1000, 0, 3));
        assertThat(sessions.mayHave(new RequestId(1000, 0, 5))).isTrue();
    }

    @Test
    void a_session_older_than_all_tracked_ones_is_not_tracked() {
        for (int i = 0; i < StoredSessions.SESSIONS_MAX; i++) {
            sessions.add(id(1000 + i, 1));
        }
        sessions.add(id(10, 1));
        assertThat(sessions.mayHave(id(10, 1))).isTrue();
        assertThat(sessions.mayHave(id(1000, 2))).isFalse();
    }

    @Test
    void there_are_no_false_negatives() {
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
    void sessions_before_the_floor_are_dropped_and_the_others_stay() {
        sessions.add(id(1000, 5));
        sessions.add(id(2000, 5));
        sessions.forgetBelow(1500, 3);
        assertThat(sessions.mayHave(id(1000, 5))).isFalse();
        assertThat(sessions.mayHave(id(2000, 5))).isTrue();
        assertThat(sessions.oldestMs()).isEqualTo(2000);
        assertThat(sessions.ids()).as("the count never grows").isEqualTo(2);
    }

    @Test
    void an_evicted_session_is_dropped_once_the_floor_passes_it() {
        for (int i = 0; i <= StoredSessions.SESSIONS_MAX; i++) {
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
