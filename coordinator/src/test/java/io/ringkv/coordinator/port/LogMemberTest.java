package io.ringkv.coordinator.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Coordinator;

import org.junit.jupiter.api.Test;

class LogMemberTest {
    private static final LogMember FIRST =
            new LogMember(new Coordinator("c1", "10.0.0.1", 5000), 6000);

    @Test
    void an_initial_member_is_identified_by_its_id_alone() {
        assertThat(FIRST.memberId()).isEqualTo("c1");
        assertThat(LogMember.idOf("c1")).isEqualTo("c1");
        assertThat(LogMember.diskOf("c1")).isEmpty();
    }

    @Test
    void a_member_added_later_is_also_identified_by_its_data_directory() {
        String memberId = FIRST.withDisk("7f").memberId();
        assertThat(memberId).isNotEqualTo(FIRST.memberId());
        assertThat(LogMember.idOf(memberId)).isEqualTo("c1");
        assertThat(LogMember.diskOf(memberId)).isEqualTo("7f");
    }
}
