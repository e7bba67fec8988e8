package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.protocol.keys.KeyText;

import java.util.List;

/**
 * A key that differs between Redis and RingKV.
 *
 * @param what what differs, such as {@code value}
 */
record Difference(String key, String what) {
    private static final int SHOWN_MAX = 100;

    /** Adds a difference to the list unless it is full; the first ones are enough to find the cause. */
    static void add(List<Difference> shown, byte[] key, String what) {
        if (shown.size() < SHOWN_MAX) {
            shown.add(new Difference(KeyText.of(key), what));
        }
    }
}
