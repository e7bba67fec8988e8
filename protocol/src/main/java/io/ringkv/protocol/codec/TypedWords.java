package io.ringkv.protocol.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Splits a line that a user types into another program into words, with the quoting rules of a request. */
public final class TypedWords {
    /**
     * One word without its quotes.
     *
     * @param from where the word starts in the line
     * @param quoted whether the word was in double quotes
     */
    public record TypedWord(String text, int from, boolean quoted) {
        /** True for an option, and for the {@code --} that ends the options. */
        public boolean startsWithDashes() {
            return text.startsWith("--");
        }
    }

    private final Words words = new Words();

    public TypedWords(byte[] line, int from, int to) {
        words.start(line, from, to);
    }

    /** Whether another word follows. */
    public boolean more() {
        return words.more();
    }

    /** @throws IllegalArgumentException if the word's quotes are malformed, or the word is not valid UTF-8 */
    public TypedWord next() {
        words.more();
        int from = words.at();
        boolean quoted = words.startsWith('"');
        String name = words.startsWithDashes() ? optionName() : "";
        if (name.endsWith("=") || name.isEmpty()) {
            if (!words.next()) {
                throw new IllegalArgumentException(
                        "a quoted word needs its closing quote and then a space or the end of the"
                                + " line, and supports only the escapes \\n \\r \\t \\0 \\\" \\\\ \\xHH");
            }
            return new TypedWord(name + text(words.copy()), from, quoted);
        }
        return new TypedWord(name, from, false);
    }

    /** Returns the next word verbatim, including its quotes. */
    public TypedWord nextBare() {
        words.more();
        int from = words.at();
        words.bare();
        return new TypedWord(text(words.copy()), from, false);
    }

    /** Returns where the next word begins, or the end of the line. */
    public int at() {
        words.more();
        return words.at();
    }

    public void moveTo(int position) {
        words.moveTo(position);
    }

    /** Returns everything from this position on, as typed. */
    public String rest(int from) {
        byte[] bytes = new byte[words.end() - from];
        System.arraycopy(words.bytes(), from, bytes, 0, bytes.length);
        return text(bytes);
    }

    /** Reads an option's name, and its equals sign if a value follows. */
    private String optionName() {
        int from = words.at();
        int to = RequestOptions.endOfName(words.bytes(), from, words.end());
        boolean hasValue = to < words.end() && words.bytes()[to] == '=';
        words.moveTo(hasValue ? to + 1 : to);
        return new String(words.bytes(), from, words.at() - from, StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("it contains bytes that are not valid UTF-8", e);
        }
    }
}
