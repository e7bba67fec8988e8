package io.ringkv.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

class PasswordWorkerTest {
    private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
    private final PasswordWorker worker = new PasswordWorker(loop::add);
    private final List<String> checked = new ArrayList<>();

    @AfterEach
    void close() {
        worker.close();
    }

    /** Returns how many jobs were queued. */
    private long submit(String address, int jobs) {
        return IntStream.range(0, jobs)
                .filter(i ->
                        worker.submit(address, () -> address, checked::add, () -> false, () -> {}))
                .count();
    }

    private void finish(int jobs) throws InterruptedException {
        for (int i = 0; i < jobs; i++) {
            Objects.requireNonNull(loop.poll(1, TimeUnit.MINUTES)).run();
        }
    }

    @Test
    void the_logins_of_one_address_queue_and_another_address_does_not_wait_for_them()
            throws InterruptedException {
        assertThat(submit("balancer", 100)).isEqualTo(100);
        assertThat(submit("other", 2)).isEqualTo(2);

        finish(102);

        assertThat(checked).hasSize(102).startsWith("balancer", "other", "balancer", "other");
    }

    @Test
    void clients_that_may_have_left_keep_only_a_few_places() throws InterruptedException {
        List<String> dropped = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            worker.submit("a", () -> "left", checked::add, () -> true, () -> dropped.add("left"));
        }
        submit("a", 1);

        finish(6);

        assertThat(checked).endsWith("left", "a");
        assertThat(dropped).hasSize(95);
        assertThat(submit("a", 5_000)).isEqualTo(1_000);
    }

    @Test
    void the_queues_are_bounded_and_long_ones_leave_places_for_other_addresses()
            throws InterruptedException {
        assertThat(submit("a", 5_000)).isEqualTo(1_000);
        assertThat(submit("b", 5_000)).isEqualTo(1_000);
        assertThat(IntStream.range(0, 200).mapToLong(i -> submit("c" + i, 10)).sum())
                .isEqualTo(500);

        finish(1);

        assertThat(submit("d", 2)).isOne();
    }
}
