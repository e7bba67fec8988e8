package io.ringkv.protocol;

import io.ringkv.protocol.message.Message;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;

/**
 * A server push, the {@code !} line of the text protocol: an event, its fields, and an optional block. A push is not a
 * reply to a request, and is sent only to connections that subscribed. Immutable. A receiver skips unknown events.
 *
 * @param parsedBlock the block of a push without fields, if it is a streamed value, which is encoded only when it leaves the process
 */
public record Push(Line line, @Nullable ParsedValue parsedBlock) implements Incoming, Lined {
    /** The event that carries the replies to {@link Verb#FORWARD}. */
    public static final String FORWARDED_REPLIES = "REPLIES";

    /** The event that tells a node to try again for a blocked client. */
    public static final String WAKE = "WAKE";

    /** The event with a tracked key that has changed; without a key, all may have changed. */
    public static final String INVALIDATE = "INVALIDATE";

    /** The event that tells a node of a new version of the users, libraries and settings. */
    public static final String USERS = "USERS";

    public Push {
        if (line.words().isEmpty() || !Fields.isName(line.word(0))) {
            throw new IllegalArgumentException("a push starts with the name of its event: " + line);
        }
    }

    public Push(Line line) {
        this(line, null);
    }

    public static Push of(String event, ParsedValue block) {
        return new Push(Line.of(event), block);
    }

    public static Push of(String event) {
        return new Push(Line.of(event));
    }

    /** Returns the text protocol's form of a message for a subscriber. */
    public static Push of(Message message) {
        if (message.kind() == Message.Kind.MONITORED) {
            return of("MONITOR").withBlock(message.payload());
        }
        byte[] pattern = message.pattern();
        Push push = new Push(
                        Line.of("MESSAGE", new String(message.channel(), StandardCharsets.UTF_8)))
                .withBlock(message.payload());
        return pattern == null
                ? push
                : push.with("pattern", new String(pattern, StandardCharsets.UTF_8));
    }

    public Push with(String name, String value) {
        return new Push(line.with(name, value));
    }

    public Push with(String name, long value) {
        return with(name, Long.toString(value));
    }

    /** @param text a human-readable message */
    public Push withText(String text) {
        return new Push(line.withText(text));
    }

    public Push withBlock(byte[] bytes) {
        return new Push(line.withBlock(bytes));
    }

    /** Whether this answers a request of a node, so that the number of such pushes is bounded like that of replies. */
    public boolean answersNode() {
        return event().equals(FORWARDED_REPLIES)
                || event().equals(WAKE)
                || event().equals(INVALIDATE);
    }

    @Override
    public byte @Nullable [] block() {
        return parsedBlock == null ? line.blockBytes() : parsedBlock.encode();
    }

    /** Returns about the size of the block, without encoding it. */
    public long blockBytes() {
        if (parsedBlock != null) {
            return parsedBlock.size();
        }
        byte[] block = line.blockBytes();
        return block == null ? 0 : block.length;
    }

    public String event() {
        return line.word(0);
    }

    @Override
    public String toString() {
        return "! " + line;
    }
}
