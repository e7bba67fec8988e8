package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Text;

import java.util.Arrays;

/**
 * Matches a Lua pattern, as lstrlib.c does. Each step counts as work, because backtracking can take exponential time.
 */
final class Pattern {
    private static final int CAPTURES_MAX = 32;
    private static final int DEPTH_MAX = 200;
    private static final int UNFINISHED = -1;
    private static final int POSITION = -2;
    private static final int NO_MATCH = -1;

    private final Call call;
    private final byte[] source;
    private final CharacterClasses classes;
    private final int[] starts = new int[CAPTURES_MAX];
    private final int[] lengths = new int[CAPTURES_MAX];
    private int captures;
    private int depth;

    Pattern(Call call, Text source, Text pattern) {
        this.call = call;
        this.source = source.bytes();
        this.classes = new CharacterClasses(call, pattern);
    }

    boolean isAnchored() {
        return classes.at(0) == '^';
    }

    /** Returns the end of a match that starts at the given index, or -1. */
    int match(int start) {
        captures = 0;
        depth = 0;
        return match(start, isAnchored() ? 1 : 0);
    }

    /** Like {@link #match(int)}, but "^" is a literal instead of an anchor. */
    int matchPlain(int start) {
        captures = 0;
        depth = 0;
        return match(start, 0);
    }

    private int match(int start, int item) {
        if (++depth > DEPTH_MAX) {
            throw call.error("pattern too complex");
        }
        try {
            return matchItems(start, item);
        } finally {
            depth--;
        }
    }

    private int matchItems(int start, int item) {
        int s = start;
        int p = item;
        while (true) {
            call.machine().work(1);
            int c = classes.at(p);
            int next = classes.at(p + 1);
            if (c == '(') {
                return next == ')' ? open(s, p + 2, POSITION) : open(s, p + 1, UNFINISHED);
            } else if (c == ')') {
                return close(s, p + 1);
            } else if (c == 0) {
                return s;
            } else if (c == '$' && next == 0) {
                return s == source.length ? s : NO_MATCH;
            } else if (c == '%' && next == 'b') {
                s = balanced(s, p + 2);
                p += 4;
            } else if (c == '%' && next == 'f') {
                int end = classes.endOfSet(p + 2);
                boolean atFrontier = !classes.inSet(s == 0 ? 0 : at(s - 1), p + 2, end - 1)
                        && classes.inSet(at(s), p + 2, end - 1);
                s = atFrontier ? s : NO_MATCH;
                p = end;
            } else if (c == '%' && next >= '0' && next <= '9') {
                s = backReference(s, next - '1');
                p += 2;
            } else {
                int end = classes.end(p);
                int repetition = classes.at(end);
                if (repetition == '*') {
                    return longest(s, p, end);
                } else if (repetition == '+') {
                    return matches(s, p, end) ? longest(s + 1, p, end) : NO_MATCH;
                } else if (repetition == '-') {
                    return shortest(s, p, end);
                } else if (repetition == '?') {
                    int found = matches(s, p, end) ? match(s + 1, end + 1) : NO_MATCH;
                    if (found != NO_MATCH) {
                        return found;
                    }
                    p = end + 1;
                } else {
                    s = matches(s, p, end) ? s + 1 : NO_MATCH;
                    p = end;
                }
            }
            if (s == NO_MATCH) {
                return NO_MATCH;
            }
        }
    }

    private int at(int offset) {
        return offset < source.length ? source[offset] & 0xff : 0;
    }

    private boolean matches(int s, int p, int end) {
        return s < source.length && classes.matches(at(s), p, end);
    }

    private int longest(int s, int p, int end) {
        int count = 0;
        while (matches(s + count, p, end)) {
            count++;
        }
        call.machine().work(count);
        while (count >= 0) {
            int found = match(s + count, end + 1);
            if (found != NO_MATCH) {
                return found;
            }
            count--;
        }
        return NO_MATCH;
    }

    private int shortest(int start, int p, int end) {
        int s = start;
        while (true) {
            int found = match(s, end + 1);
            if (found != NO_MATCH) {
                return found;
            }
            if (!matches(s, p, end)) {
                return NO_MATCH;
            }
            s++;
        }
    }

    private int open(int s, int p, int length) {
        if (captures >= CAPTURES_MAX) {
            throw call.error("too many captures");
        }
        starts[captures] = s;
        lengths[captures] = length;
        captures++;
        int found = match(s, p);
        captures -= found == NO_MATCH ? 1 : 0;
        return found;
    }

    private int close(int s, int p) {
        int closed = captures - 1;
        while (closed >= 0 && lengths[closed] != UNFINISHED) {
            closed--;
        }
        if (closed < 0) {
            throw call.error("invalid pattern capture");
        }
        lengths[closed] = s - starts[closed];
        int found = match(s, p);
        if (found == NO_MATCH) {
            lengths[closed] = UNFINISHED;
        }
        return found;
    }

    private int balanced(int s, int p) {
        int open = classes.at(p);
        int close = classes.at(p + 1);
        if (open == 0 || close == 0) {
            throw call.error("unbalanced pattern");
        }
        if (at(s) != open || s >= source.length) {
            return NO_MATCH;
        }
        int nested = 1;
        for (int i = s + 1; i < source.length; i++) {
            if (at(i) == close) {
                nested--;
                if (nested == 0) {
                    call.machine().work(i - s);
                    return i + 1;
                }
            } else if (at(i) == open) {
                nested++;
            }
        }
        call.machine().work(source.length - s);
        return NO_MATCH;
    }

    private int backReference(int s, int capture) {
        if (capture < 0 || capture >= captures || lengths[capture] == UNFINISHED) {
            throw call.error("invalid capture index");
        }
        int length = lengths[capture];
        if (length == POSITION) {
            return NO_MATCH;
        }
        int from = starts[capture];
        call.machine().work(length / 16);
        return source.length - s >= length
                        && Arrays.equals(source, from, from + length, source, s, s + length)
                ? s + length
                : NO_MATCH;
    }

    /** The captures of the last match, or the whole match where there are none. */
    Object[] captures(int start, int end) {
        Object[] found = new Object[Math.max(1, captures)];
        for (int i = 0; i < found.length; i++) {
            found[i] = capture(i, start, end);
        }
        return found;
    }

    int captureCount() {
        return captures;
    }

    Object capture(int index, int start, int end) {
        if (index >= captures) {
            if (index > 0) {
                throw call.error("invalid capture index");
            }
            return text(start, end);
        }
        if (lengths[index] == UNFINISHED) {
            throw call.error("unfinished capture");
        }
        return lengths[index] == POSITION
                ? (Object) (starts[index] + 1.0)
                : text(starts[index], starts[index] + lengths[index]);
    }

    private Text text(int start, int end) {
        call.memory().chargeText(end - start);
        return new Text(Arrays.copyOfRange(source, start, end));
    }
}
