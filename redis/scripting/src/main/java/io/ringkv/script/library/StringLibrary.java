package io.ringkv.script.library;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/** The {@code string} library. The functions with patterns are in {@link Search} and {@link Substitution}. */
public final class StringLibrary {
    private static final int RESULTS_MAX = 8_000;
    private static final int CASE_OFFSET = 'a' - 'A';

    private StringLibrary() {}

    public static Table make(Library library) {
        return library.add("byte", StringLibrary::codes)
                .add("char", StringLibrary::ofCodes)
                .add("dump", call -> {
                    call.function(1);
                    throw call.error("unable to dump given function");
                })
                .add("find", call -> Search.find(call, true))
                .add("format", Format::format)
                .add("gfind", Search::all)
                .add("gmatch", Search::all)
                .add("gsub", Substitution::substitute)
                .add("len", call -> Call.result((double) call.text(1).length()))
                .add("lower", call -> mapped(call, c -> c >= 'A' && c <= 'Z' ? c + CASE_OFFSET : c))
                .add("match", call -> Search.find(call, false))
                .add("rep", StringLibrary::repeat)
                .add("reverse", StringLibrary::reverse)
                .add("sub", StringLibrary::substring)
                .add("upper", call -> mapped(call, c -> c >= 'a' && c <= 'z' ? c - CASE_OFFSET : c))
                .table();
    }

    /** Resolves a negative position relative to the end. */
    static int position(int index, int length) {
        return Math.max(0, index < 0 ? index + length + 1 : index);
    }

    private static Object[] substring(Call call) {
        Text text = call.text(1);
        int start = Math.max(1, position(call.integer(2), text.length()));
        int end = Math.min(text.length(), position(call.integer(3, -1), text.length()));
        if (start > end) {
            return Call.result(Text.EMPTY);
        }
        call.memory().chargeText(end - start + 1L);
        return Call.result(new Text(Arrays.copyOfRange(text.bytes(), start - 1, end)));
    }

    private static Object[] codes(Call call) {
        Text text = call.text(1);
        int first = position(call.integer(2, 1), text.length());
        int start = Math.max(1, first);
        int end = Math.min(text.length(), position(call.integer(3, first), text.length()));
        if (start > end) {
            return Call.nothing();
        }
        if (end - start + 1 + call.count() > RESULTS_MAX) {
            throw call.error("stack overflow (string slice too long)");
        }
        Object[] codes = new Object[end - start + 1];
        for (int i = 0; i < codes.length; i++) {
            codes[i] = (double) text.at(start - 1 + i);
        }
        return codes;
    }

    private static Object[] ofCodes(Call call) {
        byte[] bytes = new byte[call.count()];
        for (int i = 0; i < bytes.length; i++) {
            int code = call.integer(i + 1);
            if (code < 0 || code > 0xff) {
                throw call.argumentError(i + 1, "invalid value");
            }
            bytes[i] = (byte) code;
        }
        call.memory().chargeText(bytes.length);
        return Call.result(new Text(bytes));
    }

    private static Object[] repeat(Call call) {
        Text text = call.text(1);
        return Call.result(
                new Bytes(call.machine()).addRepeated(text, call.integer(2)).toText());
    }

    private static Object[] reverse(Call call) {
        Text text = call.text(1);
        call.memory().chargeText(text.length());
        byte[] reversed = new byte[text.length()];
        for (int i = 0; i < reversed.length; i++) {
            reversed[i] = text.bytes()[reversed.length - 1 - i];
        }
        return Call.result(new Text(reversed));
    }

    private static Object[] mapped(Call call, IntUnaryOperator change) {
        Text text = call.text(1);
        call.memory().chargeText(text.length());
        byte[] changed = new byte[text.length()];
        for (int i = 0; i < changed.length; i++) {
            changed[i] = (byte) change.applyAsInt(text.at(i));
        }
        call.machine().work(changed.length / 16);
        return Call.result(new Text(changed));
    }
}
