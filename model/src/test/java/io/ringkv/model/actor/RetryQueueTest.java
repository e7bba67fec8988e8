package io.ringkv.model.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

class RetryQueueTest {
    private static final class Job extends RetryQueue.Entry<Job> {}

    private final RetryQueue<Job> queue = new RetryQueue<>();
    private final List<Job> jobs = Stream.generate(Job::new).limit(5).toList();

    private List<Integer> sendAll() {
        List<Integer> sent = new ArrayList<>();
        for (Job next = queue.nextUnsent(); next != null; next = queue.nextUnsent()) {
            queue.markSent(next);
            sent.add(jobs.indexOf(next));
        }
        return sent;
    }

    @Test
    void failed_requests_are_retried_in_their_original_order_and_before_unsent_ones() {
        jobs.subList(0, 4).forEach(queue::addSent);
        queue.add(jobs.get(4));
        Stream.of(3, 0, 2).map(jobs::get).forEach(queue::markFailed);
        assertThat(queue.unsentCount()).isOne();
        queue.retryFailed();
        assertThat(queue.hasFailures()).isFalse();
        assertThat(jobs.get(1).isInFlight()).isTrue();
        assertThat(sendAll()).containsExactly(0, 2, 3, 4);
    }

    @Test
    void a_request_can_be_removed_in_any_state_and_added_again() {
        jobs.subList(0, 2).forEach(queue::addSent);
        jobs.subList(2, 5).forEach(queue::add);
        queue.markFailed(jobs.get(1));
        Stream.of(0, 1, 2, 4).map(jobs::get).forEach(queue::remove);
        assertThat(queue.hasInFlight()).isFalse();
        assertThat(queue.hasFailures()).isFalse();
        queue.add(jobs.get(0));
        assertThat(queue.size()).isEqualTo(2);
        assertThat(sendAll()).containsExactly(3, 0);
        queue.toList().forEach(queue::remove);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void a_request_cannot_overtake_an_unsent_one() {
        queue.add(jobs.get(0));
        assertThatThrownBy(() -> queue.addSent(jobs.get(1)))
                .isInstanceOf(IllegalStateException.class);
    }
}
