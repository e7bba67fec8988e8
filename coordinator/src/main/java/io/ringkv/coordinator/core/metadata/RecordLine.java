package io.ringkv.coordinator.core.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reads the words of one line of the metadata log in order. A missing word causes an IllegalArgumentException. */
final class RecordLine {
    private final String line;
    private final String[] words;
    private int position;

    RecordLine(String line) {
        this.line = line;
        this.words = line.split(" ", -1);
    }

    boolean hasMore() {
        return position < words.length;
    }

    String word() {
        if (!hasMore()) {
            throw malformed();
        }
        return words[position++];
    }

    int number() {
        return Integer.parseInt(word());
    }

    long longNumber() {
        return Long.parseLong(word());
    }

    boolean flag() {
        String word = word();
        if (!word.equals("true") && !word.equals("false")) {
            throw malformed();
        }
        return word.equals("true");
    }

    /** Returns the next word without this prefix; the rest may be empty. */
    String prefixed(String prefix) {
        String word = word();
        if (!word.startsWith(prefix)) {
            throw malformed();
        }
        return word.substring(prefix.length());
    }

    /** Reads items up to the end of the line. */
    <T> List<T> rest(Supplier<T> item) {
        List<T> items = new ArrayList<>();
        while (hasMore()) {
            items.add(item.get());
        }
        return items;
    }

    void end() {
        if (hasMore()) {
            throw malformed();
        }
    }

    IllegalArgumentException malformed() {
        // A users record has password hashes, which must not reach a log.
        String shown = line.startsWith("users ") ? "users ..." : line;
        return new IllegalArgumentException("not a record of the metadata log: " + shown);
    }
}
