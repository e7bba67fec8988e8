package io.ringkv.server.redis;

import java.util.List;
import java.util.Locale;

/**
 * One line of a {@code redis.conf}, or one option of {@code redis-server}.
 *
 * @param name in lower case
 * @param source where it stands, for messages
 */
record Directive(String name, List<String> arguments, String source) {
    static Directive of(List<String> words, String source) {
        return new Directive(
                words.get(0).toLowerCase(Locale.ROOT),
                List.copyOf(words.subList(1, words.size())),
                source);
    }

    String value() {
        return String.join(" ", arguments);
    }

    /** Returns a message about this directive. It leaves out the arguments, which may be passwords. */
    String describe(String problem) {
        return source + ": " + name + " " + problem;
    }

    @Override
    public String toString() {
        return source + ": " + name;
    }
}
