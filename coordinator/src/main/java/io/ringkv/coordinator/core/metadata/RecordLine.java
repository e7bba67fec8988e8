package io.ringkv.coordinator.core.metadata;

/** Reads the words of one line of the metadata log in order. A missing word causes an IllegalArgumentException. */
final class RecordLine {
    private final String line;
    private final String[] words;
    private int taken;

    RecordLine(String line) {
        this.line = line;
        this.words = line.split(" ", -1);
    }

    boolean hasMore() {
        return taken < words.length;
    }

    String word() {
        if (!hasMore()) {
            throw junk();
        }
        return words[taken++];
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
            throw junk();
        }
        return word.equals("true");
    }

    /** Returns the next word without this prefix; the rest may be empty. */
    String marked(String mark) {
        String word = word();
        if (!word.startsWith(mark)) {
            throw junk();
        }
        return word.substring(mark.length());
    }

    void end() {
        if (hasMore()) {
            throw junk();
        }
    }

    IllegalArgumentException junk() {
        // A users record has password hashes, which must not reach a log.
        String shown = line.startsWith("users ") ? "users ..." : line;
        return new IllegalArgumentException("not a record of the metadata log: " + shown);
    }
}
