package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SyncPolicyTest {
    private static final long MICROSECOND = 1_000;
    private static final int ONE_CLIENT = 2;
    private static final int MANY_CLIENTS = 50;

    private final SyncPolicy policy = new SyncPolicy(4);

    private void record(int syncs, long micros) {
        for (int i = 0; i < syncs; i++) {
            policy.record(micros * MICROSECOND);
        }
    }

    @Test
    void an_unknown_disk_is_synced_by_one_other_thread() {
        assertThat(policy.syncsOnLoop(ONE_CLIENT)).isFalse();
        assertThat(policy.concurrentSyncs()).isOne();
    }

    @Test
    void a_fast_disk_is_synced_on_the_loop_while_that_is_quiet() {
        record(50, 100);

        assertThat(policy.syncsOnLoop(ONE_CLIENT)).isTrue();
        assertThat(policy.syncsOnLoop(MANY_CLIENTS)).isFalse();
        assertThat(policy.concurrentSyncs()).isOne();
    }

    @Test
    void syncs_of_a_slow_disk_overlap() {
        record(50, 1_000);

        assertThat(policy.syncsOnLoop(ONE_CLIENT)).isFalse();
        assertThat(policy.concurrentSyncs()).isEqualTo(4);
    }

    @Test
    void one_stall_takes_the_syncs_off_the_loop_until_the_disk_has_been_fast_for_a_while() {
        record(50, 100);

        record(1, 20_000);
        record(20, 100);
        assertThat(policy.syncsOnLoop(ONE_CLIENT)).isFalse();

        record(50, 100);
        assertThat(policy.syncsOnLoop(ONE_CLIENT)).isTrue();
    }
}
