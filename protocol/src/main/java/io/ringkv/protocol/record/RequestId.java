package io.ringkv.protocol.record;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * Identifies one write of one client, so that a retry is recognised (rules I1 to I3). {@code HELLO} issues the session:
 * its creation time in milliseconds, and a random part. The time is compared only with a slot's session floor, the
 * creation time below which ids are no longer kept. Text form: {@code <created>-<random hex>-<number>}.
 */
public record RequestId(long sessionCreatedMs, long sessionRandom, long number) {
    /** The length of the binary form. */
    public static final int BYTES = 24;

    /** Parses the text form; returns null for any other text. */
    public static @Nullable RequestId parse(String text) {
        String[] parts = text.split("-", -1);
        if (parts.length != 3) {
            return null;
        }
        try {
            long created = Long.parseLong(parts[0]);
            long number = Long.parseLong(parts[2]);
            long random = Long.parseUnsignedLong(parts[1].toLowerCase(Locale.ROOT), 16);
            return created < 0 || number < 0 ? null : new RequestId(created, random, number);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Returns a derived id, under which the conflicting version is stored if this request's condition fails. No client
     * has this id, because clients' numbers are not negative. It expires with its session like any other id.
     */
    public RequestId ofRefusal() {
        return new RequestId(sessionCreatedMs, sessionRandom, ~number);
    }

    /** Whether both requests belong to the same session of a client. */
    public boolean isOfSession(RequestId other) {
        return sessionCreatedMs == other.sessionCreatedMs && sessionRandom == other.sessionRandom;
    }

    @Override
    public String toString() {
        return sessionCreatedMs + "-" + Long.toHexString(sessionRandom) + "-" + number;
    }
}
