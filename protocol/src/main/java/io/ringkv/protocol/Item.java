package io.ringkv.protocol;

import java.util.List;

/** One {@code *} line of a reply: a row of a list. An item that carries data has a block of its own. Immutable. */
public record Item(Line line) implements Lined {
    /** Returns an item of these words, without fields. */
    public static Item of(String... words) {
        return new Item(Line.of(words));
    }

    /** Returns a copy with this field. */
    public Item with(String name, String value) {
        return new Item(line.with(name, value));
    }

    /** Returns a copy whose field of this name holds a number. */
    public Item with(String name, long value) {
        return with(name, Long.toString(value));
    }

    /** Returns a copy with this message for people. */
    public Item withText(String text) {
        return new Item(line.withText(text));
    }

    /** Returns a copy with this block. */
    public Item withBlock(byte[] bytes) {
        return new Item(line.withBlock(bytes));
    }

    /** Returns the words before the fields, without the leading {@code *}. */
    public List<String> words() {
        return line.words();
    }

    /** Returns the word at this index, or an empty string if the line is shorter. */
    public String word(int i) {
        return line.word(i);
    }

    @Override
    public String toString() {
        return "* " + line;
    }
}
