package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.log.ChannelResetPolicy.Leadership;

import org.junit.jupiter.api.Test;

class ChannelResetPolicyTest {
    private static final long LEADERLESS = ChannelResetPolicy.LEADERLESS_NANOS;

    private final ChannelResetPolicy policy = new ChannelResetPolicy();

    @Test
    void channels_are_reset_once_when_another_node_leads() {
        assertThat(policy.observe(1, Leadership.ANOTHERS)).isTrue();
        assertThat(policy.observe(2, Leadership.ANOTHERS)).isFalse();
        assertThat(policy.observe(2 + 9 * LEADERLESS, Leadership.ANOTHERS)).isFalse();
    }

    @Test
    void channels_are_not_reset_during_an_election_but_periodically_without_a_leader() {
        policy.observe(1, Leadership.ANOTHERS);
        assertThat(policy.observe(10, Leadership.NOBODYS)).isFalse();
        assertThat(policy.observe(9 + LEADERLESS, Leadership.NOBODYS)).isFalse();
        assertThat(policy.observe(10 + LEADERLESS, Leadership.NOBODYS)).isTrue();
        assertThat(policy.observe(11 + LEADERLESS, Leadership.NOBODYS)).isFalse();
        assertThat(policy.observe(10 + 2 * LEADERLESS, Leadership.NOBODYS)).isTrue();
    }

    @Test
    void the_leader_does_not_reset_its_channels() {
        assertThat(policy.observe(1, Leadership.OURS)).isFalse();
        assertThat(policy.observe(1 + 9 * LEADERLESS, Leadership.OURS)).isFalse();
    }

    @Test
    void a_former_leader_resets_its_channels_when_another_node_leads() {
        policy.observe(1, Leadership.OURS);
        assertThat(policy.observe(2, Leadership.ANOTHERS)).isTrue();
    }
}
