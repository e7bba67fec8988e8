package io.ringkv.transport.tls;

import java.time.Duration;
import java.time.Instant;

/** Decides when to warn that a certificate expires soon or has expired: at most once a day. */
final class ExpiryReminder {
    private static final Duration SOON = Duration.ofDays(14);
    private static final Duration INTERVAL = Duration.ofDays(1);

    private Instant next = Instant.MIN;

    /** Whether a warning is due now. If so, the next one is due a day later. */
    boolean isDue(Instant now, Instant expiresAt) {
        if (now.isBefore(next) || now.isBefore(expiresAt.minus(SOON))) {
            return false;
        }
        next = now.plus(INTERVAL);
        return true;
    }
}
