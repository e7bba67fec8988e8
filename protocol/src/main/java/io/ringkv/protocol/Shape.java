package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The syntax that may follow a verb's options: the number of arguments, whether the first is a key, and how a value may
 * be sent. A key may also be sent as a length-prefixed block. A value is sent as the raw rest of the line, or as a
 * block.
 *
 * @param min the minimum number of arguments; a key counts, a value does not
 * @param max the maximum number of arguments
 * @param keyed the first argument, if there is one, is a key
 * @param rest a value may follow the last argument, up to the end of the line
 * @param block {@code --length=n} may announce a value
 * @param valued a value is required, in one of the two ways
 */
public record Shape(int min, int max, boolean keyed, boolean rest, boolean block, boolean valued) {
    static final Shape KEY = new Shape(1, 1, true, false, false, false);
    static final Shape KEYS = new Shape(1, Integer.MAX_VALUE, true, false, false, false);
    static final Shape KEY_VALUE = new Shape(1, 1, true, true, true, true);
    static final Shape KEY_BLOCK = new Shape(1, 1, true, false, true, true);
    static final Shape WORD_BLOCK = new Shape(1, 1, false, false, true, true);
    static final Shape RECORDS = new Shape(0, 1, true, true, true, false);

    static Shape words(int min, int max) {
        return new Shape(min, max, false, false, false, false);
    }

    static Shape keyAndWords(int min, int max) {
        return new Shape(min, max, true, false, false, false);
    }

    /** Up to {@code max} words, and an optional block. */
    static Shape message(int max) {
        return new Shape(0, max, false, false, true, false);
    }

    /** Returns why the number of arguments or the value is invalid, or null if both are valid. */
    public @Nullable String problem(int arguments, boolean hasValue) {
        if (arguments < min) {
            return arguments == 0 && keyed ? "a key is missing" : "an argument is missing";
        }
        if (arguments > max) {
            return "too many arguments";
        }
        if (valued && !hasValue) {
            return "a value is missing; for an empty value, send --length=0 and an empty line";
        }
        return hasValue && !block && !rest ? "it takes no value" : null;
    }
}
