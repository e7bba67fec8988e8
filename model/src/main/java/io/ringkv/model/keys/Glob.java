package io.ringkv.model.keys;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A glob pattern for keys, with the syntax of Redis: {@code *}, {@code ?}, {@code [ab]}, {@code [^a-c]}, and a
 * backslash that escapes the next character. Matching takes at most O(pattern length * key length) steps.
 */
public final class Glob {
    private final byte[] pattern;
    /** The index in the pattern after the element that {@link #matchesElement} has read. */
    private int next;

    private long steps;

    public Glob(byte[] pattern) {
        this.pattern = pattern;
    }

    public boolean matches(byte[] text) {
        int p = 0;
        int t = 0;
        int star = -1;
        int starText = 0;
        while (t < text.length) {
            if (p < pattern.length && pattern[p] == '*') {
                steps++;
                star = ++p;
                starText = t;
            } else if (p < pattern.length && matchesElement(p, text[t] & 0xff)) {
                steps += next - p;
                p = next;
                t++;
            } else if (star >= 0) {
                steps += Math.max(1, next - p);
                p = star;
                t = ++starText;
            } else {
                return false;
            }
        }
        while (p < pattern.length && pattern[p] == '*') {
            p++;
        }
        return p == pattern.length;
    }

    /** Returns roughly how many pattern bytes all matches so far have read, so that callers can bound their work. */
    public long steps() {
        return steps;
    }

    private boolean matchesElement(int p, int character) {
        if (pattern[p] == '[') {
            return matchesClass(p + 1, character);
        }
        int at = pattern[p] == '\\' && p + 1 < pattern.length ? p + 1 : p;
        next = at + 1;
        return at == p && pattern[p] == '?' || (pattern[at] & 0xff) == character;
    }

    /** Matches a character class. The end of the pattern also closes the brackets. */
    private boolean matchesClass(int from, int character) {
        int p = from;
        boolean negated = p < pattern.length && pattern[p] == '^';
        p += negated ? 1 : 0;
        boolean found = false;
        while (p < pattern.length && pattern[p] != ']') {
            if (pattern[p] == '\\' && p + 1 < pattern.length) {
                found |= (pattern[p + 1] & 0xff) == character;
                p += 2;
            } else if (p + 2 < pattern.length && pattern[p + 1] == '-') {
                int rangeStart = pattern[p] & 0xff;
                int rangeEnd = pattern[p + 2] & 0xff;
                found |= Math.min(rangeStart, rangeEnd) <= character
                        && character <= Math.max(rangeStart, rangeEnd);
                p += 3;
            } else {
                found |= (pattern[p] & 0xff) == character;
                p++;
            }
        }
        next = Math.min(p + 1, pattern.length);
        return found != negated;
    }

    /** Returns the runs of literal bytes, each of which occurs in every matching key. */
    public List<byte[]> literals() {
        List<byte[]> runs = new ArrayList<>();
        byte[] run = new byte[pattern.length];
        int length = 0;
        for (int p = 0; p < pattern.length; p = next) {
            boolean unused = matchesElement(p, 0);
            boolean isLiteral = pattern[p] != '*' && pattern[p] != '?' && pattern[p] != '[';
            if (isLiteral) {
                run[length++] = pattern[next - 1];
            }
            if (length > 0 && (!isLiteral || next == pattern.length)) {
                runs.add(Arrays.copyOf(run, length));
                length = 0;
            }
        }
        return runs;
    }

    /** Returns the literal prefix of every matching key. */
    public byte[] prefix() {
        byte[] prefix = new byte[pattern.length];
        int length = 0;
        int p = 0;
        while (p < pattern.length
                && pattern[p] != '*'
                && pattern[p] != '?'
                && pattern[p] != '['
                && (pattern[p] != '\\' || p + 1 < pattern.length)) {
            p += pattern[p] == '\\' ? 1 : 0;
            prefix[length++] = pattern[p++];
        }
        return Arrays.copyOf(prefix, length);
    }
}
