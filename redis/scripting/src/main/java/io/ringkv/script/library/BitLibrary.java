package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

import java.util.Locale;
import java.util.function.IntBinaryOperator;

/** The {@code bit} library: 32-bit operations. */
public final class BitLibrary {
    private static final double ROUNDING_CONSTANT = 0x1.8p52;
    private static final int DIGITS = 8;

    private BitLibrary() {}

    public static Table make(Library library) {
        return library.add("tobit", call -> Call.result((double) bits(call, 1)))
                .add("bnot", call -> Call.result((double) ~bits(call, 1)))
                .add("band", call -> fold(call, (a, b) -> a & b))
                .add("bor", call -> fold(call, (a, b) -> a | b))
                .add("bxor", call -> fold(call, (a, b) -> a ^ b))
                .add("lshift", call -> shift(call, (a, n) -> a << n))
                .add("rshift", call -> shift(call, (a, n) -> a >>> n))
                .add("arshift", call -> shift(call, (a, n) -> a >> n))
                .add("rol", call -> shift(call, Integer::rotateLeft))
                .add("ror", call -> shift(call, Integer::rotateRight))
                .add("bswap", call -> Call.result((double) Integer.reverseBytes(bits(call, 1))))
                .add("tohex", BitLibrary::toHex)
                .table();
    }

    /** Returns the low 32 bits of a number. Adding a large constant rounds it as LuaBitOp does. */
    private static int bits(Call call, int index) {
        return (int) Double.doubleToRawLongBits(call.number(index) + ROUNDING_CONSTANT);
    }

    private static Object[] fold(Call call, IntBinaryOperator operator) {
        int result = bits(call, 1);
        for (int i = call.count(); i > 1; i--) {
            result = operator.applyAsInt(result, bits(call, i));
        }
        return Call.result((double) result);
    }

    private static Object[] shift(Call call, IntBinaryOperator operator) {
        int value = bits(call, 1);
        return Call.result((double) operator.applyAsInt(value, bits(call, 2) & 31));
    }

    private static Object[] toHex(Call call) {
        int value = bits(call, 1);
        int requested = call.count() < 2 ? DIGITS : bits(call, 2);
        int digits = (int) Math.min(DIGITS, Math.abs((long) requested));
        String fold = String.format(Locale.ROOT, requested < 0 ? "%08X" : "%08x", value);
        return Call.result(Text.of(fold.substring(DIGITS - digits)));
    }
}
