package io.ringkv.model.actor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatedLogFilterTest {
    private static final long SECOND = 1_000_000_000L;

    private final RepeatedLogFilter filter = new RepeatedLogFilter();

    @Test
    void alternating_messages_are_each_logged_once() {
        assertThat(filter.shouldLog(0, "a")).isTrue();
        assertThat(filter.shouldLog(0, "b")).isTrue();
        for (long now = SECOND; now < 60 * SECOND; now += SECOND) {
            assertThat(filter.shouldLog(now, "a")).isFalse();
            assertThat(filter.shouldLog(now, "b")).isFalse();
        }
    }

    @Test
    void a_message_is_logged_again_after_a_ten_second_gap() {
        assertThat(filter.shouldLog(0, "a")).isTrue();
        assertThat(filter.shouldLog(RepeatedLogFilter.SUPPRESS_NANOS - 1, "a")).isFalse();
        assertThat(filter.shouldLog(2 * RepeatedLogFilter.SUPPRESS_NANOS - 1, "a"))
                .isTrue();
    }

    @Test
    void a_message_is_logged_again_after_a_reset() {
        assertThat(filter.shouldLog(0, "a")).isTrue();
        filter.reset();
        assertThat(filter.shouldLog(1, "a")).isTrue();
    }

    @Test
    void only_the_most_recent_messages_are_remembered() {
        for (int i = 0; i <= RepeatedLogFilter.TEXTS_MAX; i++) {
            assertThat(filter.shouldLog(i, "text " + i)).isTrue();
        }
        assertThat(filter.shouldLog(SECOND, "text 1")).as("still remembered").isFalse();
        assertThat(filter.shouldLog(SECOND, "text 0")).as("forgotten").isTrue();
    }
}
