package io.ringkv.protocol;

/**
 * A server push, the {@code !} line of the text protocol: an event, its fields, and an optional block. A push is not a
 * reply to a request, and is sent only to connections that subscribed. Immutable. A receiver skips unknown events.
 */
public record Push(Line line) implements Incoming, Lined {
    /**
     * The event that carries the replies to {@link Verb#FORWARD}. As with other replies, their number is bounded by the
     * requests in flight.
     */
    public static final String FORWARDED_REPLIES = "REPLIES";

    public Push {
        if (line.words().isEmpty() || !Fields.isName(line.word(0))) {
            throw new IllegalArgumentException("a push starts with the name of its event: " + line);
        }
    }

    public static Push of(String event) {
        return new Push(Line.of(event));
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

    public String event() {
        return line.word(0);
    }

    @Override
    public String toString() {
        return "! " + line;
    }
}
