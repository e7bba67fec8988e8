package io.ringkv.redis.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

class ConditionTest {
    private static final byte[] KEY = {1};
    private static final Row LIVE = Row.put(1, KEY, new Version(3, 4), null, KEY);
    private static final Row DELETED = Row.tombstone(1, KEY, new Version(3, 5), null);

    @Test
    void without_a_condition_every_write_is_allowed() {
        assertThat(Condition.parse(null).holds(null)).isTrue();
        assertThat(Condition.parse(null).holds(LIVE)).isTrue();
    }

    @Test
    void a_deleted_key_is_absent() {
        assertThat(Condition.parse("absent").holds(null)).isTrue();
        assertThat(Condition.parse("absent").holds(DELETED)).isTrue();
        assertThat(Condition.parse("absent").holds(LIVE)).isFalse();
        assertThat(Condition.parse("present").holds(LIVE)).isTrue();
        assertThat(Condition.parse("present").holds(DELETED)).isFalse();
        assertThat(Condition.parse("present").holds(null)).isFalse();
    }

    @Test
    void a_version_must_match_the_current_one() {
        assertThat(Condition.parse("3.4").holds(LIVE)).isTrue();
        assertThat(Condition.parse("3.3").holds(LIVE)).isFalse();
        assertThat(Condition.parse("3.5").holds(DELETED)).isFalse();
        assertThat(Condition.parse("3.4").holds(null)).isFalse();
    }

    @Test
    void a_conflict_names_the_current_version() {
        assertThat(Condition.conflict(Condition.currentVersion(LIVE)).field("v"))
                .isEqualTo("3.4");
        assertThat(Condition.conflict(Condition.currentVersion(DELETED)).field("v"))
                .isNull();
        assertThat(Condition.conflict(Condition.currentVersion(null)).field("v"))
                .isNull();
    }
}
