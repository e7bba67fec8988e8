package io.ringkv.script.lua;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Tokenizes a source as Lua 5.1 does. It finds the token at which the compiler stopped, rejects lexical errors that
 * LuaJ accepts, hides the escapes of Lua 5.2 from LuaJ, and finds where Lua 5.1 declares the variable {@code arg}.
 */
public final class Tokens {
    private static final String END = "<eof>";

    private final byte[] source;
    private final LongConsumer work;
    private final BitSet hidden = new BitSet();
    /** Where the "..." of each parameter list starts. */
    private final BitSet varargs = new BitSet();
    /** The start, line and message of the first lexical error. */
    private int errorStart;

    private int errorLine;
    private String error = "";

    private int at;
    private int tokenStart;
    private int line = 1;

    /** @param source ends with a space */
    Tokens(byte[] source, LongConsumer work) {
        this.source = source;
        this.work = work;
        boolean inHeader = false;
        boolean expectsParameter = false;
        while (error.isEmpty() && next()) {
            if (expectsParameter && tokenIs("...")) {
                varargs.set(tokenStart);
            }
            inHeader = inHeader ? !tokenIs(")") : tokenIs("function");
            expectsParameter = inHeader && (tokenIs("(") || tokenIs(","));
        }
    }

    private boolean tokenIs(String text) {
        return at - tokenStart == text.length() && text(tokenStart, at).equals(text);
    }

    /** Returns the tokens of a source as they are written, so a string keeps its quotes. */
    public static List<String> of(byte[] source) {
        byte[] spaced = Arrays.copyOf(source, source.length + 1);
        spaced[source.length] = ' ';
        Tokens scanner = new Tokens(spaced, steps -> {});
        List<String> tokens = new ArrayList<>();
        scanner.at = 0;
        while (scanner.error.isEmpty() && scanner.next()) {
            tokens.add(scanner.text(scanner.tokenStart, scanner.at));
        }
        return tokens;
    }

    /** Throws the first lexical error if it starts before {@code end}. */
    void check(String name, int end) {
        if (!error.isEmpty() && errorStart < end) {
            throw new LuaError(name + ":" + errorLine + ": " + error);
        }
    }

    /** Returns the last token that starts before {@code end}. */
    String at(int end) {
        at = 0;
        int start = 0;
        int found = 0;
        while (at < end) {
            skipSpace();
            if (at >= end) {
                return END;
            }
            start = at;
            token();
            found = at;
        }
        return text(start, found);
    }

    /** The token after the first "break" in a line. */
    String afterBreak(int ofLine) {
        at = 0;
        line = 1;
        boolean followsBreak = false;
        while (at < source.length) {
            skipSpace();
            int start = at;
            int startLine = line;
            if (at < source.length) {
                token();
            }
            if (followsBreak) {
                return at == start ? END : text(start, at);
            }
            followsBreak = startLine == ofLine && text(start, at).equals("break");
        }
        return END;
    }

    int line(int end) {
        int lines = 1;
        for (int i = 0; i < end; i++) {
            lines += source[i] == '\n' ? 1 : 0;
        }
        return lines;
    }

    private String text(int start, int end) {
        return new String(source, start, end - start, StandardCharsets.ISO_8859_1);
    }

    private boolean next() {
        int before = at;
        skipSpace();
        boolean more = at < source.length;
        if (more) {
            token();
        }
        work.accept(at - before);
        return more;
    }

    private int current() {
        return at < source.length ? source[at] : -1;
    }

    private int peek() {
        return at + 1 < source.length ? source[at + 1] : -1;
    }

    private void advance() {
        if (current() == '\n') {
            line++;
        }
        at++;
    }

    private void skipSpace() {
        while (at < source.length) {
            if (source[at] >= 0 && source[at] <= ' ') {
                advance();
            } else if (current() == '-' && peek() == '-') {
                at += 2;
                if (current() != '[' || !skipLongBracket("unfinished long comment")) {
                    while (at < source.length && current() != '\n' && current() != '\r') {
                        at++;
                    }
                }
            } else {
                return;
            }
        }
    }

    private void token() {
        int start = at;
        tokenStart = at;
        int first = current();
        if (isWord(first) && !isDigit(first)) {
            skipWord();
        } else if (isDigit(first) || (first == '.' && isDigit(peek()))) {
            number(start);
        } else if (first == '"' || first == '\'') {
            string(start, first);
        } else if (first == '[' && skipLongBracket("unfinished long string")) {
            return;
        } else if (first == '[' && current() == '=') {
            at++;
            error("invalid long string delimiter", text(start, at));
        } else {
            at = start + 1;
            if (first == '.') {
                for (int i = 0; i < 2 && current() == '.'; i++) {
                    at++;
                }
            } else if (current() == '=' && "=<>~".indexOf(first) >= 0) {
                at++;
            }
        }
    }

    private void number(int start) {
        while (isDigit(current()) || current() == '.') {
            at++;
        }
        if ((current() == 'e' || current() == 'E') && (peek() == '+' || peek() == '-')) {
            at += 2;
        }
        skipWord();
        if (Numbers.parse(text(start, at)) == null) {
            error("malformed number", text(start, at));
        }
    }

    private void string(int start, int quote) {
        at++;
        while (current() != quote) {
            if (at >= source.length - 1) {
                error("unfinished string", END);
                at = source.length;
                return;
            }
            if (current() == '\n' || current() == '\r') {
                error("unfinished string", text(start, at));
                return;
            }
            if (current() == '\\') {
                escape(start);
            } else {
                at++;
            }
        }
        at++;
    }

    private void escape(int start) {
        if (peek() == 'x' || peek() == 'z') {
            hidden.set(at);
        }
        at++;
        int code = 0;
        int digits = 0;
        while (digits < 3 && isDigit(current())) {
            code = 10 * code + current() - '0';
            digits++;
            at++;
        }
        if (code > 0xff) {
            error("escape sequence too large", text(start, at - digits - 1));
        } else if (digits == 0) {
            boolean isCrLf = current() == '\r' && peek() == '\n';
            advance();
            if (isCrLf) {
                advance();
            }
        }
    }

    /** Skips a long-bracket string or comment; false if there is no long bracket here. */
    private boolean skipLongBracket(String unfinishedMessage) {
        int start = at;
        at++;
        while (current() == '=') {
            at++;
        }
        if (current() != '[') {
            at = start + 1;
            return false;
        }
        String close = "]" + "=".repeat(at - start - 1) + "]";
        while (!closes(close)) {
            if (at >= source.length) {
                error(unfinishedMessage, END);
                return true;
            }
            advance();
        }
        at += close.length();
        return true;
    }

    private boolean closes(String close) {
        for (int i = 0; i < close.length(); i++) {
            if (at + i >= source.length || source[at + i] != close.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private void error(String what, String near) {
        if (error.isEmpty()) {
            error = what + " near '" + near + "'";
            errorStart = tokenStart;
            errorLine = line;
        }
    }

    private void skipWord() {
        while (isWord(current())) {
            at++;
        }
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isWord(int c) {
        return isDigit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    }

    /** Returns the source as the compiler's input. */
    SourceInput input() {
        return new SourceInput(source, hidden, varargs, work);
    }
}
