package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tokenizes a JSON text. The token names are those in cjson's error messages. */
final class JsonTokens {
    /** Deeper nesting would need too much of the Java stack. */
    static final int DEPTH_MAX = 1_000;

    enum Kind {
        T_OBJ_BEGIN,
        T_OBJ_END,
        T_ARR_BEGIN,
        T_ARR_END,
        T_STRING,
        T_NUMBER,
        T_BOOLEAN,
        T_NULL,
        T_COLON,
        T_COMMA,
        T_END,
        T_ERROR
    }

    private static final String SINGLE = "{}[],:";
    private static final Kind[] SINGLE_KINDS = {
        Kind.T_OBJ_BEGIN,
        Kind.T_OBJ_END,
        Kind.T_ARR_BEGIN,
        Kind.T_ARR_END,
        Kind.T_COMMA,
        Kind.T_COLON
    };
    private static final String ESCAPES = "\"\\/btnfr";
    private static final String ESCAPED = "\"\\/\b\t\n\f\r";

    /** The numbers that strtod accepts, which is more than JSON allows. */
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?+(?:0[xX]\\p{XDigit}++(?:\\.\\p{XDigit}*+)?+(?:[pP][-+]?+\\d++)?+"
                    + "|\\d++(?:\\.\\d*+)?+(?:[eE][-+]?+\\d++)?+"
                    + "|\\.\\d++(?:[eE][-+]?+\\d++)?+|(?i:infinity|inf|nan))");

    private static final Pattern NOT_JSON =
            Pattern.compile("\\+.*|-?(?:0[xX0-9].*|(?i:inf|nan).*)", Pattern.DOTALL);

    private final Call call;
    private final JsonOptions options;
    private final String json;
    private final byte[] bytes;

    private int at;
    private int start;
    private Kind kind = Kind.T_ERROR;
    private Object value = NIL;
    private String error = "";

    JsonTokens(Call call, JsonOptions options) {
        this.call = call;
        this.options = options;
        Text text = call.text(1);
        if (text.length() >= 2 && (text.at(0) == 0 || text.at(1) == 0)) {
            throw call.error("JSON parser does not support UTF-16 or UTF-32");
        }
        call.memory().charge(text.length());
        json = text.toString();
        bytes = text.bytes();
    }

    Kind kind() {
        return kind;
    }

    Object value() {
        return value;
    }

    int start() {
        return start;
    }

    int end() {
        return at;
    }

    String found() {
        return kind == Kind.T_ERROR ? error : kind.name();
    }

    private char current() {
        return at < json.length() ? json.charAt(at) : 0;
    }

    void next() {
        while (" \t\n\r".indexOf(current()) >= 0) {
            at++;
        }
        call.machine().work(1);
        start = at;
        char c = current();
        int single = SINGLE.indexOf(c);
        if (single >= 0) {
            at++;
            kind = SINGLE_KINDS[single];
        } else if (c == 0) {
            kind = Kind.T_END;
        } else if (c == '"') {
            string();
        } else if (c == '-' || (c >= '0' && c <= '9')) {
            if (options.decodesInvalidNumbers || !isNotJson()) {
                number();
            } else {
                fail("invalid number");
            }
        } else if (!word("true", Kind.T_BOOLEAN, true)
                && !word("false", Kind.T_BOOLEAN, false)
                && !word("null", Kind.T_NULL, NIL)) {
            if (options.decodesInvalidNumbers && "+iInN".indexOf(c) >= 0 && isNotJson()) {
                number();
            } else {
                fail("invalid token");
            }
        }
    }

    private boolean word(String word, Kind wordKind, Object wordValue) {
        if (!json.startsWith(word, at)) {
            return false;
        }
        at += word.length();
        kind = wordKind;
        value = wordValue;
        return true;
    }

    private boolean isNotJson() {
        return NOT_JSON.matcher(json)
                .region(at, Math.min(json.length(), at + 4))
                .matches();
    }

    private void fail(String what) {
        kind = Kind.T_ERROR;
        error = what;
        start = at;
    }

    private void number() {
        long whole = 0;
        for (; current() >= '0' && current() <= '9' && at - start < Numbers.LONG_DIGITS; at++) {
            whole = 10 * whole + current() - '0';
        }
        if (",]}".indexOf(current()) >= 0) {
            kind = Kind.T_NUMBER;
            value = (double) whole;
            return;
        }
        at = start;
        Matcher number = NUMBER.matcher(json);
        if (!number.region(at, json.length()).lookingAt()) {
            fail("invalid number");
            return;
        }
        at = number.end();
        kind = Kind.T_NUMBER;
        value = Numbers.parseOrNaN(number.group());
    }

    private void string() {
        Bytes text = new Bytes(call.machine());
        at++;
        while (current() != '"') {
            char c = current();
            if (c == 0) {
                fail("unexpected end of string");
                return;
            }
            if (c != '\\') {
                int from = at;
                while (at < bytes.length
                        && bytes[at] != '"'
                        && bytes[at] != '\\'
                        && bytes[at] != 0) {
                    at++;
                }
                text.add(bytes, from, at - from);
                continue;
            }
            char escape = at + 1 < json.length() ? json.charAt(at + 1) : 0;
            if (escape == 'u') {
                if (!addCodePoint(text)) {
                    fail("invalid unicode escape code");
                    return;
                }
            } else if (escape == 0 || ESCAPES.indexOf(escape) < 0) {
                fail("invalid escape code");
                return;
            } else {
                text.add(ESCAPED.charAt(ESCAPES.indexOf(escape)));
                at += 2;
            }
        }
        at++;
        kind = Kind.T_STRING;
        value = text.toText();
    }

    private boolean addCodePoint(Bytes text) {
        int code = unit(at);
        int length = 6;
        if (code >= Character.MIN_SURROGATE && code <= Character.MAX_SURROGATE) {
            int low = unit(at + length);
            if (code > Character.MAX_HIGH_SURROGATE
                    || low < 0
                    || !Character.isLowSurrogate((char) low)) {
                return false;
            }
            code = Character.toCodePoint((char) code, (char) low);
            length = 12;
        }
        if (code < 0) {
            return false;
        }
        text.add(Character.toString(code).getBytes(StandardCharsets.UTF_8));
        at += length;
        return true;
    }

    /** Returns the code unit of a Unicode escape with four hex digits, or -1. */
    private int unit(int offset) {
        if (!json.startsWith("\\u", offset) || offset + 6 > json.length()) {
            return -1;
        }
        int code = 0;
        for (int i = offset + 2; i < offset + 6; i++) {
            int digit = Character.digit(json.charAt(i), 16);
            if (digit < 0) {
                return -1;
            }
            code = code * 16 + digit;
        }
        return code;
    }
}
