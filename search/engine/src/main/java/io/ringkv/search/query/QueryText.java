package io.ringkv.search.query;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.Terms;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A position in a query string, and its smallest elements. As in Redis, punctuation without a meaning counts as white space. */
final class QueryText {
    private static final String OPERATORS = "()[]{}|-~@\"*%:;$";
    private static final Pattern NUMBER = Pattern.compile("-?\\d++(?:\\.\\d++)?+(?:[eE]-?\\d++)?+");
    private static final int NEAR_CHARACTERS_MAX = 30;

    private final String text;
    private final QueryOptions options;
    private int at;

    /** The length of the query with the parameters so far in place of their names. */
    private long expandedLength;

    QueryText(String text, QueryOptions options) {
        this.text = text;
        this.options = options;
        this.expandedLength = text.length();
    }

    /** Returns the next character; 0 at the end. */
    char peek() {
        return peek(0);
    }

    char peek(int offset) {
        return at + offset < text.length() ? text.charAt(at + offset) : 0;
    }

    boolean isAtEnd() {
        return at == text.length();
    }

    int position() {
        return at;
    }

    void moveTo(int position) {
        at = position;
    }

    void skipSpace() {
        while (!isAtEnd() && peek() <= ' ') {
            at++;
        }
    }

    /** Moves to the next word or operator. */
    void skipSeparators() {
        while (!isAtEnd()
                && !isAtWord()
                && OPERATORS.indexOf(peek()) < 0
                && !isAt("=>")
                && !isAtSingleQuotes()) {
            at++;
        }
    }

    boolean isAtSingleQuotes() {
        return peek() == '\'' && options.dialect() > 1 && text.indexOf('\'', at + 1) > 0;
    }

    boolean isAtWord() {
        return Terms.isWordCharacter(peek()) || peek() == '\\' && at + 1 < text.length();
    }

    boolean isAt(String token) {
        return text.regionMatches(true, at, token, 0, token.length());
    }

    /** Skips the token if it is next, in any case. */
    boolean takeAdjacent(String token) {
        boolean isNext = isAt(token);
        at += isNext ? token.length() : 0;
        return isNext;
    }

    /** Like {@link #takeAdjacent}, after any white space. */
    boolean take(String token) {
        skipSpace();
        return takeAdjacent(token);
    }

    void expect(String token) throws RespException {
        if (!take(token)) {
            throw syntaxError();
        }
    }

    /** Reads a word without its backslashes. */
    String word() throws RespException {
        if (!isAtWord()) {
            throw syntaxError();
        }
        StringBuilder word = new StringBuilder();
        while (isAtWord()) {
            at += peek() == '\\' ? 1 : 0;
            word.append(text.charAt(at++));
        }
        return word.toString();
    }

    /** Reads a number that has punctuation, which Redis takes for one word. Returns null if there is none. */
    @Nullable
    String punctuatedNumber() {
        if (peek() != '-' && (peek() < '0' || peek() > '9')) {
            return null;
        }
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (!number.lookingAt() || number.group().chars().allMatch(Terms::isWordCharacter)) {
            return null;
        }
        at = number.end();
        return number.group();
    }

    /** Reads up to one of the characters, unless it is escaped. The backslashes are kept. */
    String until(String ends) throws RespException {
        int start = at;
        while (at < text.length() && ends.indexOf(peek()) < 0) {
            at += peek() == '\\' ? 2 : 1;
        }
        if (at >= text.length()) {
            at = start;
            throw syntaxError();
        }
        return text.substring(start, at);
    }

    /** Reads from a quote to the next of its kind. The backslashes are kept. */
    String quoted() throws RespException {
        String content = until(String.valueOf(text.charAt(at++)));
        at++;
        return content;
    }

    /** Reads an argument within brackets or braces. */
    String argument() throws RespException {
        while (!isAtEnd() && (peek() <= ' ' || peek() == ',')) {
            at++;
        }
        String argument = until(" \t\r\n,;]}");
        if (argument.isEmpty()) {
            throw syntaxError();
        }
        return argument;
    }

    /** Returns the value of a word such as {@code $name}; any other word as it is. */
    String resolve(String word) throws RespException {
        return isParameter(word) ? textParameter(word) : word;
    }

    /** Each use counts toward the length of the query, or a short query could copy a long value without bound. */
    String textParameter(String word) throws RespException {
        byte[] value = parameter(word);
        expandedLength += value.length;
        if (expandedLength > QueryParser.BYTES_MAX) {
            throw QueryParser.tooLong();
        }
        return Words.text(value);
    }

    boolean isParameter(String word) {
        return options.dialect() > 1 && word.length() > 1 && word.charAt(0) == '$';
    }

    byte[] parameter(String word) throws RespException {
        if (!isParameter(word)) {
            throw syntaxError();
        }
        byte[] value = options.parameters().get(word.substring(1));
        if (value == null) {
            throw new RespException("No such parameter " + Words.quoted(word.substring(1)));
        }
        return value;
    }

    static String unescape(String escaped) {
        if (escaped.indexOf('\\') < 0) {
            return escaped;
        }
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < escaped.length(); i++) {
            plain.append(escaped.charAt(
                    escaped.charAt(i) == '\\' && i + 1 < escaped.length() ? ++i : i));
        }
        return plain.toString();
    }

    RespException syntaxError() {
        return error("Syntax error", at);
    }

    RespException error(String problem, int offset) {
        int from = Math.max(0, Math.min(offset, text.length() - 1));
        return new RespException(problem + " at offset " + offset + " near "
                + text.substring(from, Math.min(text.length(), from + NEAR_CHARACTERS_MAX)));
    }
}
