package io.ringkv.model.actor;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Suppresses repeated log messages. A persistent condition is logged once, and again only if it clears and recurs. The
 * same holds for a few conditions that alternate. Only a few messages are remembered, so memory stays bounded.
 */
public final class RepeatedLogFilter {
    static final int TEXTS_MAX = 16;
    static final long SUPPRESS_NANOS = 10_000_000_000L;

    /** When each message last occurred, oldest first. */
    private final Map<String, Long> lastSeen = new LinkedHashMap<>();

    /** Records an occurrence of the message. Returns true if it had not occurred within the last ten seconds. */
    public boolean shouldLog(long now, String text) {
        Long before = lastSeen.remove(text);
        lastSeen.put(text, now);
        if (lastSeen.size() > TEXTS_MAX) {
            Iterator<String> oldest = lastSeen.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        return before == null || now - before >= SUPPRESS_NANOS;
    }

    /** Forgets all messages, so that each is logged again. */
    public void reset() {
        lastSeen.clear();
    }
}
