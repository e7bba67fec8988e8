package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.log.ChannelAge.Lead;

import org.junit.jupiter.api.Test;

class ChannelAgeTest {
    private static final long LEADERLESS = ChannelAge.LEADERLESS_NANOS;

    private final ChannelAge policy = new ChannelAge();

    @Test
    void channels_are_reset_once_when_another_node_leads() {
        assertThat(policy.observe(1, Lead.ANOTHERS)).isTrue();
        assertThat(policy.observe(2, Lead.ANOTHERS)).isFalse();
        assertThat(policy.observe(2 + 9 * LEADERLESS, Lead.ANOTHERS)).isFalse();
    }

    @Test
    void channels_are_not_reset_during_an_election_but_periodically_without_a_leader() {
        policy.observe(1, Lead.ANOTHERS);
        assertThat(policy.observe(10, Lead.NOBODYS)).isFalse();
        assertThat(policy.observe(9 + LEADERLESS, Lead.NOBODYS)).isFalse();
        assertThat(policy.observe(10 + LEADERLESS, Lead.NOBODYS)).isTrue();
        assertThat(policy.observe(11 + LEADERLESS, Lead.NOBODYS)).isFalse();
        assertThat(policy.observe(10 + 2 * LEADERLESS, Lead.NOBODYS)).isTrue();
    }

    @Test
    void the_leader_does_not_reset_its_channels() {
        assertThat(policy.observe(1, Lead.OURS)).isFalse();
        assertThat(policy.observe(1 + 9 * LEADERLESS, Lead.OURS)).isFalse();
    }

    @Test
    void a_former_leader_resets_its_channels_when_another_node_leads() {
        policy.observe(1, Lead.OURS);
        assertThat(policy.observe(2, Lead.ANOTHERS)).isTrue();
    }
}
