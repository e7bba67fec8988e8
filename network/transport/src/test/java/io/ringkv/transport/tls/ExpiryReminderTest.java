package io.ringkv.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;

class ExpiryReminderTest {
    private static final Instant END = Instant.parse("2030-05-20T12:00:00Z");

    private final ExpiryReminder reminder = new ExpiryReminder();

    private boolean isDue(Duration beforeEnd) {
        return reminder.isDue(END.minus(beforeEnd), END);
    }

    @Test
    void warns_once_a_day_from_two_weeks_before_expiry() {
        assertThat(isDue(Duration.ofDays(14).plusSeconds(1))).isFalse();
        assertThat(isDue(Duration.ofDays(14))).isTrue();
        assertThat(isDue(Duration.ofDays(13).plusSeconds(1))).isFalse();
        assertThat(isDue(Duration.ofDays(13))).isTrue();
        assertThat(isDue(Duration.ofDays(-3))).isTrue();
    }
}
