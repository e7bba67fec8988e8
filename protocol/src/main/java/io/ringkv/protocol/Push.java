package io.ringkv.protocol;

/**
 * A {@code !} line: an event, its fields, and perhaps a block. A push answers no request, and only connections that
 * subscribed get it. Immutable. A receiver skips events that it does not know.
 */
public record Push(Line line) implements Incoming, Lined {
    /** The event that carries the replies to {@link Verb#FORWARD}. Like other replies, these are bounded by their requests. */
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

    /** @param text for people */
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
