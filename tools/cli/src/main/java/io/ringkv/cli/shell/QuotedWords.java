package io.ringkv.cli.shell;

import io.ringkv.protocol.codec.TypedWords;
import io.ringkv.protocol.codec.TypedWords.TypedWord;

/**
 * Splits a {@code kv} command line into words. It follows the text protocol's rules, but also supports single quotes,
 * which keep their content literal, as in a Unix shell.
 */
public final class QuotedWords {
    private static final char QUOTE = '\'';

    private final byte[] line;
    private final int to;
    private final TypedWords words;

    public QuotedWords(byte[] line, int from, int to) {
        this.line = line;
        this.to = to;
        this.words = new TypedWords(line, from, to);
    }

    /** Whether another word follows. */
    public boolean hasNext() {
        return words.more();
    }

    /** @throws IllegalArgumentException if the quoting is malformed, or the word is not valid text */
    public TypedWord next() {
        int from = words.at();
        int open = openingQuote(from);
        if (open < 0) {
            return words.next();
        }
        int close = open + 1;
        while (close < to && line[close] != QUOTE) {
            close++;
        }
        if (close >= to || close + 1 < to && line[close + 1] != ' ') {
            throw new IllegalArgumentException(
                    "a word in single quotes needs a closing quote, and then a space or the end "
                            + "of the line; put a word that contains a single quote into double quotes");
        }
        words.moveTo(close + 1);
        String name = new TypedWords(line, from, open).rest(from);
        return new TypedWord(
                name + new TypedWords(line, open + 1, close).rest(open + 1), from, true);
    }

    /**
     * Returns the position of the opening single quote of the current word, or of its option value; -1 if there is
     * none.
     */
    private int openingQuote(int from) {
        int position = from;
        if (position + 1 < to && line[position] == '-' && line[position + 1] == '-') {
            while (position < to && line[position] != '=' && line[position] != ' ') {
                position++;
            }
            if (position == to || line[position] != '=') {
                return -1;
            }
            position++;
        }
        return position < to && line[position] == QUOTE ? position : -1;
    }

    /** Returns the next word by the protocol's rules, in which a single quote is an ordinary character. */
    public TypedWord nextProtocolWord() {
        return words.next();
    }

    /** Returns the next word unchanged, with its quotes. */
    public TypedWord nextBare() {
        return words.nextBare();
    }

    /** Returns the position where the next word begins, or the line ends. */
    public int position() {
        return words.at();
    }

    public void moveTo(int position) {
        words.moveTo(position);
    }

    /** Returns the rest of the line from this position, as it was typed. */
    public String rest(int from) {
        return words.rest(from);
    }
}
