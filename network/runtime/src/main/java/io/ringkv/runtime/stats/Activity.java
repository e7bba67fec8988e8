package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;
import io.ringkv.redis.state.ServerState;

/** What a whole process has done recently, for {@code HISTORY}, {@code EVENTS}, {@code HOT_KEYS} and Redis' logs. Thread-safe. */
public record Activity(
        Timeline history,
        Timeline events,
        HotKeys hotKeys,
        TransactionPrefixes prefixes,
        ServerState server) {
    private static final int EVENT_CHARS_MAX = 1_000;

    public Activity() {
        this(
                new Timeline(),
                new Timeline(),
                new HotKeys(System.nanoTime()),
                new TransactionPrefixes(System.nanoTime()),
                new ServerState(System.currentTimeMillis()));
    }

    /** Keeps a line of the journal. */
    public void addEvent(String text) {
        events.add(Item.of("EVENT")
                .withText(text.substring(0, Math.min(text.length(), EVENT_CHARS_MAX))));
    }
}
