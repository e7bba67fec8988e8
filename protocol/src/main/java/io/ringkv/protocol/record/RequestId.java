package io.ringkv.protocol.record;

import org.jspecify.annotations.Nullable;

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
        int first = text.indexOf('-');
        int last = text.lastIndexOf('-');
        if (first == last) {
            return null;
        }
        try {
            long created = Long.parseLong(text, 0, first, 10);
            long random = Long.parseUnsignedLong(text, first + 1, last, 16);
            long number = Long.parseLong(text, last + 1, text.length(), 10);
            return new RequestId(created, random, number);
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
