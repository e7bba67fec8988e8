package io.ringkv.search.schema;

import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Reads the options of a command from left to right. */
public final class Words {
    private static final int QUOTED_CHARACTERS_MAX = 100;

    private final List<byte[]> words;
    private int position;

    public Words(List<byte[]> words) {
        this.words = words;
    }

    /** Returns the error for a feature of Redis that RingKV lacks. */
    public static RespException unsupported(String feature) {
        return new RespException(
                "ERR RingKV does not support " + feature + "; nothing was applied");
    }

    /** Shortens a word of the client for an error message. */
    public static String quoted(String word) {
        return "`"
                + (word.length() > QUOTED_CHARACTERS_MAX
                        ? word.substring(0, QUOTED_CHARACTERS_MAX) + "..."
                        : word)
                + "`";
    }

    public static String text(byte[] word) {
        return new String(word, StandardCharsets.UTF_8);
    }

    public boolean hasNext() {
        return position < words.size();
    }

    public int remaining() {
        return words.size() - position;
    }

    /** @param option what the word belongs to, for the error if it is missing */
    public byte[] next(String option) throws RespException {
        if (!hasNext()) {
            throw badArguments(option, "Expected an argument, but none provided");
        }
        return words.get(position++);
    }

    public String nextText(String option) throws RespException {
        return text(next(option));
    }

    /** Returns the next word in upper case. */
    public String nextKeyword(String option) throws RespException {
        return nextText(option).toUpperCase(Locale.ROOT);
    }

    /** Skips the next word if it is this keyword, in any case. */
    public boolean take(String keyword) {
        boolean isNext = hasNext()
                && words.get(position).length == keyword.length()
                && text(words.get(position)).equalsIgnoreCase(keyword);
        position += isNext ? 1 : 0;
        return isNext;
    }

    public long nextNumber(String option, long min, long max) throws RespException {
        byte[] word = next(option);
        if (!WholeNumber.isNumber(word)) {
            throw badArguments(option, "Could not convert argument to expected type");
        }
        long number = WholeNumber.parse(word);
        if (number < min || number > max) {
            throw badArguments(option, "Value is outside acceptable bounds, " + min + " to " + max);
        }
        return number;
    }

    public double nextDecimal(String option) throws RespException {
        double number = Doubles.parse(next(option));
        if (Double.isNaN(number)) {
            throw badArguments(option, "Could not convert argument to expected type");
        }
        return number;
    }

    public <E extends Enum<E>> E nextOf(String option, Class<E> choices) throws RespException {
        String word = nextKeyword(option);
        for (E choice : choices.getEnumConstants()) {
            if (choice.name().equals(word)) {
                return choice;
            }
        }
        throw badArguments(
                option,
                quoted(word) + " is not one of " + Arrays.toString(choices.getEnumConstants()));
    }

    /** Reads a count, and that many words. */
    public List<byte[]> nextList(String option) throws RespException {
        long count = nextNumber(option, 0, Integer.MAX_VALUE);
        if (count > remaining()) {
            throw badArguments(
                    option,
                    "Expected " + count + " arguments, but " + remaining() + " were provided");
        }
        position += (int) count;
        return words.subList(position - (int) count, position);
    }

    public static RespException badArguments(String option, String problem) {
        return new RespException("Bad arguments for " + option + ": " + problem);
    }
}
