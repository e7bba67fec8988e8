package io.ringkv.model.message;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.ValueType;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The setting {@code notify-keyspace-events}: which keyspace notifications the primaries publish.
 *
 * @param flags Redis' letters, each once and in the order in which Redis prints them, without the alias {@code A}
 */
public record KeyEvents(String flags) {
    public static final String NAME = "notify-keyspace-events";
    public static final KeyEvents NONE = new KeyEvents("");
    public static final char GENERIC = 'g';
    public static final char EXPIRED = 'x';
    public static final char EVICTED = 'e';
    public static final char NEW_KEY = 'n';
    public static final String FIELDS_EXPIRED = "hexpired";

    private static final String ALIAS_A = "g$lshzxetd";
    private static final String ALL = ALIAS_A + "nKE";

    /** @throws IllegalArgumentException for an unknown letter */
    public static KeyEvents parse(String text) {
        String given = text.replace("A", ALIAS_A);
        if (given.chars().anyMatch(flag -> ALL.indexOf(flag) < 0)) {
            throw new IllegalArgumentException(
                    "Invalid event class character. Use 'Ag$lshzxeKEtdn'.");
        }
        StringBuilder flags = new StringBuilder();
        ALL.chars().filter(flag -> given.indexOf(flag) >= 0).forEach(flags::appendCodePoint);
        return new KeyEvents(flags.toString());
    }

    /** Returns the class of the events that are specific to a type. */
    public static char classOf(ValueType type) {
        return switch (type) {
            case STRING -> '$';
            case LIST -> 'l';
            case SET -> 's';
            case HASH -> 'h';
            case ZSET -> 'z';
            case STREAM -> 't';
            case JSON, BLOOM -> 'd';
        };
    }

    /** Returns the event for giving a key this expiry time. */
    public static String ofExpiry(long expiryMs, long nowMs) {
        return expiryMs == Row.NEVER ? "persist" : expiryMs <= nowMs ? "del" : "expire";
    }

    /** Passes on the class and the name of each event for deleting a key that has expired at this time. */
    public static void ofExpired(Row row, long nowMs, BiConsumer<Character, String> events) {
        if (row.hasReachedExpiryAt(nowMs)) {
            events.accept(EXPIRED, "expired");
        } else {
            events.accept(classOf(ValueType.HASH), FIELDS_EXPIRED);
            events.accept(GENERIC, "del");
        }
    }

    public boolean isEmpty() {
        return flags.isEmpty();
    }

    public boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    /** Passes on the messages for an event: none, one or two, as the flags say. */
    public void publish(
            char eventClass, String event, int database, byte[] key, Consumer<Message> out) {
        if (!has(eventClass)) {
            return;
        }
        byte[] name = event.getBytes(StandardCharsets.US_ASCII);
        if (has('K')) {
            out.accept(
                    new Message(Message.Kind.KEY_EVENT, channel("keyspace", database, key), name));
        }
        if (has('E')) {
            out.accept(
                    new Message(Message.Kind.KEY_EVENT, channel("keyevent", database, name), key));
        }
    }

    private static byte[] channel(String kind, int database, byte[] suffix) {
        byte[] prefix = ("__" + kind + "@" + database + "__:").getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(prefix.length + suffix.length)
                .put(prefix)
                .put(suffix)
                .array();
    }

    /** Returns the value as {@code CONFIG GET} prints it. */
    @Override
    public String toString() {
        return flags.replace(ALIAS_A, "A");
    }
}
