package io.ringkv.script.library;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Function;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

/** string.gsub. */
final class Substitution {
    private final Call call;
    private final Text source;
    private final Object replacement;
    private final Pattern pattern;
    private final Bytes result;

    private Substitution(Call call) {
        this.call = call;
        source = call.text(1);
        pattern = new Pattern(call, source, call.text(2));
        replacement = call.get(3);
        result = new Bytes(call.machine());
    }

    static Object[] substitute(Call call) {
        return new Substitution(call).run();
    }

    private Object[] run() {
        int countMax = call.integer(4, source.length() + 1);
        if (!(replacement instanceof Table || replacement instanceof Function)
                && Values.asText(replacement) == null) {
            throw call.argumentError(3, "string/function/table expected");
        }
        int count = 0;
        int position = 0;
        boolean more = true;
        while (more && count < countMax) {
            int end = pattern.match(position);
            if (end >= 0) {
                count++;
                addReplacement(position, end);
            }
            if (end > position) {
                position = end;
            } else if (position < source.length()) {
                result.add(source.at(position++));
            } else {
                more = false;
            }
            more = more && !pattern.isAnchored();
        }
        result.add(source.bytes(), position, source.length() - position);
        return Call.result(result.toText(), (double) count);
    }

    private void addReplacement(int start, int end) {
        Object value;
        if (replacement instanceof Function) {
            value = Values.first(call.machine().call(replacement, pattern.captures(start, end)));
        } else if (replacement instanceof Table) {
            Object key = pattern.capture(0, start, end);
            value = call.machine().operations().index(replacement, key);
        } else {
            addTemplate(call.text(3), start, end);
            return;
        }
        Text text = Values.asText(value);
        if (text != null) {
            result.add(text);
        } else if (Values.isTrue(value)) {
            throw call.error("invalid replacement value (a " + Values.type(value) + ")");
        } else {
            result.add(source.bytes(), start, end - start);
        }
    }

    private void addTemplate(Text template, int start, int end) {
        int i = 0;
        while (i < template.length()) {
            int c = template.at(i++);
            if (c != '%') {
                result.add(c);
                continue;
            }
            int index = i < template.length() ? template.at(i) : 0;
            i++;
            if (!CharacterClasses.isDigit(index)) {
                result.add(index);
            } else if (index == '0') {
                result.add(source.bytes(), start, end - start);
            } else {
                Object capture = pattern.capture(index - '1', start, end);
                result.add(Call.text(capture));
            }
        }
    }
}
