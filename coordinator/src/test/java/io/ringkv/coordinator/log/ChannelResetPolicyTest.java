package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.log.ChannelResetPolicy.Leadership;

import org.junit.jupiter.api.Test;

class ChannelResetPolicyTest {
    private static final long LEADERLESS = ChannelResetPolicy.LEADERLESS_NANOS;

    private final ChannelResetPolicy policy = new ChannelResetPolicy();

    @Test
    void channels_are_reset_once_when_another_node_leads() {
        assertThat(policy.observe(1, Leadership.OTHER)).isTrue();
        assertThat(policy.observe(2, Leadership.OTHER)).isFalse();
        assertThat(policy.observe(2 + 9 * LEADERLESS, Leadership.OTHER)).isFalse();
    }

    @Test
    void channels_are_not_reset_during_an_election_but_periodically_without_a_leader() {
        policy.observe(1, Leadership.OTHER);
        assertThat(policy.observe(10, Leadership.NONE)).isFalse();
        assertThat(policy.observe(9 + LEADERLESS, Leadership.NONE)).isFalse();
        assertThat(policy.observe(10 + LEADERLESS, Leadership.NONE)).isTrue();
        assertThat(policy.observe(11 + LEADERLESS, Leadership.NONE)).isFalse();
        assertThat(policy.observe(10 + 2 * LEADERLESS, Leadership.NONE)).isTrue();
    }

    @Test
    void the_leader_does_not_reset_its_channels() {
        assertThat(policy.observe(1, Leadership.SELF)).isFalse();
        assertThat(policy.observe(1 + 9 * LEADERLESS, Leadership.SELF)).isFalse();
    }

    @Test
    void a_former_leader_resets_its_channels_when_another_node_leads() {
        policy.observe(1, Leadership.SELF);
        assertThat(policy.observe(2, Leadership.OTHER)).isTrue();
    }
}
