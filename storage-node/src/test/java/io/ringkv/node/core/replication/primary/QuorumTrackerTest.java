package io.ringkv.node.core.replication.primary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuorumTrackerTest {
    @Test
    void nothing_is_committed_before_a_majority_is_in_the_term() {
        QuorumTracker tracker = new QuorumTracker(1, 3);
        tracker.raise(0, 0, 5);
        assertThat(tracker.majority(0)).isEqualTo(QuorumTracker.NOTHING);
        tracker.raise(0, 2, 0);
        assertThat(tracker.majority(0)).isZero();
        tracker.raise(0, 1, 3);
        assertThat(tracker.majority(0)).isEqualTo(3);
        assertThat(tracker.all(0)).isZero();
    }

    @Test
    void the_match_sequence_of_a_voter_never_decreases() {
        QuorumTracker tracker = new QuorumTracker(1, 2);
        tracker.raise(0, 0, 9);
        tracker.raise(0, 0, 4);
        assertThat(tracker.matchSequence(0, 0)).isEqualTo(9);
        assertThat(tracker.count(0, 9)).isEqualTo(1);
        assertThat(tracker.count(0, 0)).isEqualTo(1);
    }
}
