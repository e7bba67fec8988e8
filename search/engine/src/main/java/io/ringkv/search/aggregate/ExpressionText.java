package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.Terms;
import io.ringkv.search.schema.Words;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A position in an expression, and its smallest elements. Like a {@link Value}, it has one character for each byte. */
final class ExpressionText {
    private static final Pattern NUMBER =
            Pattern.compile("(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][-+]?+\\d++)?+");

    private final String text;
    private int at;

    ExpressionText(byte[] bytes) {
        this.text = new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Skips white space, and returns the next character; -1 at the end. */
    int peek() {
        while (at < text.length() && text.charAt(at) <= ' ') {
            at++;
        }
        return at < text.length() ? text.charAt(at) : -1;
    }

    boolean isAt(String token) {
        return peek() >= 0 && text.startsWith(token, at);
    }

    boolean take(String token) {
        boolean isNext = isAt(token);
        at += isNext ? token.length() : 0;
        return isNext;
    }

    void expect(String token) throws RespException {
        if (!take(token)) {
            throw syntaxError();
        }
    }

    /** Reads the name of a property, parameter or function. A backslash makes punctuation part of it. */
    String name() throws RespException {
        StringBuilder name = new StringBuilder();
        while (at < text.length() && (Terms.isWordCharacter(text.charAt(at)) || isAtEscape())) {
            at += isAtEscape() ? 1 : 0;
            name.append(text.charAt(at++));
        }
        if (name.isEmpty()) {
            throw syntaxError();
        }
        return Words.text(name.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    private boolean isAtEscape() {
        return text.charAt(at) == '\\' && at + 1 < text.length();
    }

    double number() throws RespException {
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (!number.lookingAt()) {
            throw syntaxError();
        }
        at = number.end();
        return Double.parseDouble(number.group());
    }

    /** Reads from a quote to the next of its kind. A backslash escapes punctuation, and is kept before a letter or digit. */
    String quoted() throws RespException {
        char quote = text.charAt(at++);
        StringBuilder string = new StringBuilder();
        while (at < text.length() && text.charAt(at) != quote) {
            at += isAtEscape() && !Character.isLetterOrDigit(text.charAt(at + 1)) ? 1 : 0;
            string.append(text.charAt(at++));
        }
        expect(String.valueOf(quote));
        return string.toString();
    }

    RespException syntaxError() {
        return new RespException("Syntax error at offset " + at + " near "
                + Words.quoted(
                        Words.text(text.substring(at).getBytes(StandardCharsets.ISO_8859_1))));
    }
}
