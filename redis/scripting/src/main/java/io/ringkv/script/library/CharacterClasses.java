package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Text;

/** Matches single characters against the items of a Lua pattern. A zero byte ends a pattern, as in C. */
final class CharacterClasses {
    private final Call call;
    private final byte[] pattern;

    CharacterClasses(Call call, Text pattern) {
        this.call = call;
        this.pattern = pattern.bytes();
    }

    int at(int index) {
        return index < pattern.length ? pattern[index] & 0xff : 0;
    }

    /** Returns the index after an item, excluding its quantifier. */
    int end(int item) {
        if (at(item) == '%') {
            if (at(item + 1) == 0) {
                throw call.error("malformed pattern (ends with '%')");
            }
            return item + 2;
        }
        return at(item) == '[' ? endOfSet(item) : item + 1;
    }

    int endOfSet(int item) {
        if (at(item) != '[') {
            throw call.error("missing '[' after '%f' in pattern");
        }
        int p = item + (at(item + 1) == '^' ? 2 : 1);
        do {
            if (at(p) == 0) {
                throw call.error("malformed pattern (missing ']')");
            }
            p += at(p) == '%' && at(p + 1) != 0 ? 2 : 1;
        } while (at(p) != ']');
        return p + 1;
    }

    boolean matches(int c, int item, int end) {
        return switch (at(item)) {
            case '.' -> true;
            case '%' -> inClass(c, at(item + 1));
            case '[' -> inSet(c, item, end - 1);
            default -> at(item) == c;
        };
    }

    /** @param last the index of the closing bracket */
    boolean inSet(int c, int item, int last) {
        boolean wanted = at(item + 1) != '^';
        int p = item + (wanted ? 1 : 2);
        while (p < last) {
            if (at(p) == '%') {
                p++;
                if (inClass(c, at(p))) {
                    return wanted;
                }
            } else if (at(p + 1) == '-' && p + 2 < last) {
                p += 2;
                if (at(p - 2) <= c && c <= at(p)) {
                    return wanted;
                }
            } else if (at(p) == c) {
                return wanted;
            }
            p++;
        }
        return !wanted;
    }

    private static boolean inClass(int c, int letter) {
        boolean capital = letter >= 'A' && letter <= 'Z';
        boolean matched = switch (capital ? letter + 'a' - 'A' : letter) {
            case 'a' -> isLetter(c);
            case 'c' -> c < ' ' || c == 0x7f;
            case 'd' -> isDigit(c);
            case 'l' -> c >= 'a' && c <= 'z';
            case 'p' -> c > ' ' && c < 0x7f && !isLetter(c) && !isDigit(c);
            case 's' -> c == ' ' || (c >= '\t' && c <= '\r');
            case 'u' -> c >= 'A' && c <= 'Z';
            case 'w' -> isLetter(c) || isDigit(c);
            case 'x' -> isDigit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
            case 'z' -> c == 0;
            default -> (c == letter) != capital;
        };
        return matched != capital;
    }

    private static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }
}
