package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses the patterns that RE2/J could not compile in bounded time and memory. It writes out counted repetitions, and
 * never ends for some characters if case is ignored. This class follows its syntax, and leaves other errors to it.
 */
final class RegexCheck {
    static final int SIZE_MAX = 2_000;
    static final int DEPTH_MAX = 100;

    /** The upper case of each of these old Cyrillic letters has another lower case, which RE2/J does not expect. */
    private static final int UNFOLDABLE_FIRST = 0x1C80;

    private static final int UNFOLDABLE_LAST = 0x1C88;

    private static final int STEPS_PER_UNIT = 10;
    private static final int CLASS = -1;

    private static final Pattern REPETITION = Pattern.compile("\\{(?:[0-9]+,)?([0-9]+),?}");
    private static final Pattern FLAGS = Pattern.compile("\\(\\?[imsU-]*\\)");
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[msU]*i");
    private static final Pattern HEXADECIMAL =
            Pattern.compile("\\\\x(?:\\{0*(\\p{XDigit}{1,6})}|(\\p{XDigit}{2}))");
    private static final Pattern ESCAPED_CLASS =
            Pattern.compile("\\\\(?:[dDsSwW]|[pP](?:\\{[^}]*}|.))");
    private static final Pattern NAMED_CLASS = Pattern.compile("\\[:\\^?[a-z]+:]");

    private final String source;
    private final boolean ignoresCase;
    private long foldedCharacters;
    private int at;

    private RegexCheck(String source) {
        this.source = source;
        ignoresCase = IGNORES_CASE.matcher(source).find();
    }

    /** Returns the steps that compiling the pattern takes. */
    static long steps(String source) throws RespException {
        requireSize(source.length());
        RegexCheck check = new RegexCheck(source);
        return STEPS_PER_UNIT * (source.length() + (long) check.sequence(0))
                + check.foldedCharacters;
    }

    private static void requireSize(double size) throws RespException {
        if (size > SIZE_MAX) {
            throw new RespException("ERR a regular expression may have at most " + SIZE_MAX
                    + " characters, with its repetitions written out");
        }
    }

    /** Returns the size of what precedes the end of the current group. */
    private double sequence(int depth) throws RespException {
        if (depth > DEPTH_MAX) {
            throw new RespException(
                    "ERR a regular expression may have at most " + DEPTH_MAX + " nested groups");
        }
        double size = 0;
        double last = 0;
        while (at < source.length() && !(depth > 0 && take(")"))) {
            MatchResult repetition = take(REPETITION);
            if (repetition != null || take("*") || take("+") || take("?")) {
                double repeated = repetition == null
                        ? last + 1
                        : last * Math.max(1, Double.parseDouble(repetition.group(1)));
                size += repeated - last;
                last = repeated;
            } else if (take(FLAGS) == null) {
                last = take("(") ? 2 + sequence(depth + 1) : atom();
                size += last;
            }
            requireSize(size);
        }
        return size;
    }

    private int atom() throws RespException {
        if (!take("[")) {
            int character = character();
            fold(character, character);
            return 1;
        }
        take("^");
        do {
            int low = take(NAMED_CLASS) == null ? character() : CLASS;
            fold(
                    low,
                    low != CLASS && !source.startsWith("-]", at) && take("-") ? character() : low);
        } while (at < source.length() && !take("]"));
        return 1;
    }

    /** Returns {@link #CLASS} for an escape that stands for several characters. */
    private int character() throws RespException {
        if (source.startsWith("\\Q", at)) {
            throw new RespException("ERR invalid regular expression: \\Q is not supported");
        }
        MatchResult code = take(HEXADECIMAL);
        if (code != null) {
            return Integer.parseInt(code.group(code.group(1) == null ? 2 : 1), 16);
        }
        if (take(ESCAPED_CLASS) != null) {
            return CLASS;
        }
        take("\\");
        int character = at < source.length() ? source.codePointAt(at) : 0;
        at = Math.min(source.length(), at + Character.charCount(character));
        return character;
    }

    private void fold(int low, int high) throws RespException {
        if (ignoresCase && low <= UNFOLDABLE_LAST && high >= UNFOLDABLE_FIRST) {
            throw new RespException(
                    "ERR a regular expression that ignores case cannot include U+1C80 to U+1C88");
        }
        foldedCharacters += ignoresCase ? Math.max(0, high - low) : 0;
    }

    private boolean take(String token) {
        boolean follows = source.startsWith(token, at);
        at += follows ? token.length() : 0;
        return follows;
    }

    private @Nullable MatchResult take(Pattern token) {
        Matcher found = token.matcher(source).region(at, source.length());
        if (!found.lookingAt()) {
            return null;
        }
        at = found.end();
        return found;
    }
}
