package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;

/** What a whole process has done recently, for {@code HISTORY}, {@code EVENTS} and {@code HOT_KEYS}. Thread-safe. */
public record Activity(
        Timeline history, Timeline events, HotKeys hotKeys, TransactionPrefixes prefixes) {
    private static final int EVENT_CHARS_MAX = 1_000;

    public Activity() {
        this(
                new Timeline(),
                new Timeline(),
                new HotKeys(System.nanoTime()),
                new TransactionPrefixes(System.nanoTime()));
    }

    /** Keeps a line of the journal. */
    public void addEvent(String text) {
        events.add(Item.of("EVENT")
                .withText(text.substring(0, Math.min(text.length(), EVENT_CHARS_MAX))));
    }
}
