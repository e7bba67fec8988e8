package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Native;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

/** string.find, match and gmatch. */
final class Search {
    private static final String SPECIAL = "^$*+?.([%-";

    private Search() {}

    /** @param withPositions whether to return the start and end too (find), or only the captures (match) */
    static Object[] find(Call call, boolean withPositions) {
        Text text = call.text(1);
        Text pattern = call.text(2);
        int first = StringLibrary.position(call.integer(3, 1), text.length()) - 1;
        int start = Math.min(text.length(), Math.max(0, first));
        if (withPositions && (Values.isTrue(call.get(4)) || isPlain(pattern))) {
            int found = indexOf(call, text, pattern, start);
            return found < 0
                    ? Call.result(NIL)
                    : Call.result(found + 1.0, (double) (found + pattern.length()));
        }
        Pattern matcher = new Pattern(call, text, pattern);
        int last = matcher.isAnchored() ? start : text.length();
        for (int i = start; i <= last; i++) {
            int end = matcher.match(i);
            if (end >= 0) {
                return withPositions ? found(matcher, i, end) : matcher.captures(i, end);
            }
        }
        return Call.result(NIL);
    }

    private static Object[] found(Pattern matcher, int start, int end) {
        int count = matcher.captureCount();
        Object[] all = new Object[count + 2];
        all[0] = start + 1.0;
        all[1] = (double) end;
        for (int i = 0; i < count; i++) {
            all[i + 2] = matcher.capture(i, start, end);
        }
        return all;
    }

    private static boolean isPlain(Text pattern) {
        for (int i = 0; i < pattern.length() && pattern.at(i) != 0; i++) {
            if (SPECIAL.indexOf(pattern.at(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static int indexOf(Call call, Text text, Text part, int start) {
        byte[] sought = part.bytes();
        byte[] bytes = text.bytes();
        for (int i = start; i <= bytes.length - sought.length; i++) {
            int same = 0;
            while (same < sought.length && bytes[i + same] == sought[same]) {
                same++;
            }
            call.machine().work(1 + same / 16);
            if (same == sought.length) {
                return i;
            }
        }
        return -1;
    }

    static Object[] all(Call call) {
        Text text = call.text(1);
        Text pattern = call.text(2);
        int[] next = {0};
        call.memory().chargeText(0);
        return Call.result(new Native(
                call.memory(),
                iteratorCall -> {
                    Pattern matcher = new Pattern(iteratorCall, text, pattern);
                    for (int i = next[0]; i <= text.length(); i++) {
                        int end = matcher.matchPlain(i);
                        if (end >= 0) {
                            next[0] = end == i ? end + 1 : end;
                            return matcher.captures(i, end);
                        }
                    }
                    next[0] = text.length() + 1;
                    return Call.nothing();
                },
                text,
                pattern));
    }
}
