package io.ringkv.protocol;

import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/**
 * The common form of a status line, an item and a push: words, then fields, then free text, and an optional block of
 * bytes after the line. The codec reads and writes only this form, so it finds the end of a reply in the same way for
 * every command. {@link Reply}, {@link Item} and {@link Push} give the words their meaning.
 *
 * @param words bare or quoted words before and between the fields
 * @param fields without the {@code len} field, which gives the length of the block
 * @param text the text after {@code " : "}, or empty
 */
public record Line(
        List<String> words,
        Fields fields,
        String text,
        @Nullable Block block) {
    /** Longer texts are truncated, because the length of a line is limited and no useful explanation is this long. */
    private static final int TEXT_CHARS_MAX = 1000;

    /** Copies the list of words. */
    public Line {
        words = List.copyOf(words);
        text = text.isEmpty() ? text : oneLine(text);
    }

    static Line of(String... words) {
        return new Line(List.of(words), Fields.NONE, "", null);
    }

    Line with(String name, String value) {
        return new Line(words, fields.with(name, value), text, block);
    }

    Line with(String name, Version value) {
        return new Line(words, fields.with(name, value), text, block);
    }

    Line withText(String newText) {
        return new Line(words, fields, newText, block);
    }

    Line withBlock(byte[] bytes) {
        return new Line(words, fields, text, new Block(bytes));
    }

    byte @Nullable [] blockBytes() {
        return block == null ? null : block.bytes;
    }

    /** Whether this line shares its word list with the other one: an identity check that avoids comparing words. */
    @SuppressWarnings("ReferenceEquality")
    boolean sharesWordsWith(Line other) {
        return words == other.words;
    }

    String word(int i) {
        return i < words.size() ? words.get(i) : "";
    }

    /** Truncates a long text, and replaces control characters with spaces so that it cannot end the line early. */
    private static String oneLine(String text) {
        String truncated = text;
        if (text.length() > TEXT_CHARS_MAX) {
            boolean splitsSurrogatePair =
                    Character.isHighSurrogate(text.charAt(TEXT_CHARS_MAX - 1));
            truncated =
                    text.substring(0, splitsSurrogatePair ? TEXT_CHARS_MAX - 1 : TEXT_CHARS_MAX);
        }
        for (int i = 0; i < truncated.length(); i++) {
            if (isControl(truncated.charAt(i))) {
                StringBuilder clean = new StringBuilder(truncated);
                for (int at = i; at < clean.length(); at++) {
                    clean.setCharAt(at, isControl(clean.charAt(at)) ? ' ' : clean.charAt(at));
                }
                return clean.toString();
            }
        }
        return truncated;
    }

    private static boolean isControl(char c) {
        return c < ' ' && c != '\t' || c == 0x7F;
    }

    @Override
    public String toString() {
        return String.join(" ", words)
                + (fields.size() == 0 ? "" : " " + fields)
                + (text.isEmpty() ? "" : " : " + text)
                + (block == null ? "" : " [" + block.bytes.length + " bytes]");
    }

    /** A byte array that is compared by content. The array is shared, not copied, so callers must not change it. */
    public static final class Block {
        private final byte[] bytes;

        /** Wraps the array without copying it. */
        public Block(byte[] bytes) {
            this.bytes = bytes;
        }

        /** Returns the array itself, which the caller must not modify. */
        public byte[] bytes() {
            return bytes;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Block that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }
}
