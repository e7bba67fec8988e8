package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Table;

import java.util.function.DoubleBinaryOperator;

/** The {@code math} library. Its results are the same on every machine. */
public final class MathLibrary {
    private static final double RADIANS_PER_DEGREE = Math.PI / 180;
    private static final int LARGE_POWER = 2_000;

    private MathLibrary() {}

    public static Table make(Library library, LuaRandom random) {
        return library.addNumeric("abs", Math::abs)
                .addNumeric("acos", StrictMath::acos)
                .addNumeric("asin", StrictMath::asin)
                .addNumeric("atan", StrictMath::atan)
                .add("atan2", call -> applyBinary(call, StrictMath::atan2))
                .addNumeric("ceil", Math::ceil)
                .addNumeric("cos", StrictMath::cos)
                .addNumeric("cosh", StrictMath::cosh)
                .addNumeric("deg", radians -> radians / RADIANS_PER_DEGREE)
                .addNumeric("exp", StrictMath::exp)
                .addNumeric("floor", Math::floor)
                .add("fmod", call -> applyBinary(call, (a, b) -> a % b))
                .add("mod", call -> applyBinary(call, (a, b) -> a % b))
                .add("frexp", MathLibrary::frexp)
                .add("ldexp", MathLibrary::ldexp)
                .addNumeric("log", StrictMath::log)
                .addNumeric("log10", StrictMath::log10)
                .add("max", call -> extremum(call, (a, b) -> b > a ? b : a))
                .add("min", call -> extremum(call, (a, b) -> b < a ? b : a))
                .add("modf", MathLibrary::modf)
                .add("pow", call -> applyBinary(call, StrictMath::pow))
                .addNumeric("rad", degrees -> degrees * RADIANS_PER_DEGREE)
                .add("random", random::next)
                .add("randomseed", random::seed)
                .addNumeric("sin", StrictMath::sin)
                .addNumeric("sinh", StrictMath::sinh)
                .addNumeric("sqrt", Math::sqrt)
                .addNumeric("tan", StrictMath::tan)
                .addNumeric("tanh", StrictMath::tanh)
                .set("huge", Double.POSITIVE_INFINITY)
                .set("pi", Math.PI)
                .table();
    }

    private static Object[] applyBinary(Call call, DoubleBinaryOperator function) {
        return Call.result(function.applyAsDouble(call.number(1), call.number(2)));
    }

    private static Object[] extremum(Call call, DoubleBinaryOperator better) {
        double extremum = call.number(1);
        for (int i = 2; i <= call.count(); i++) {
            extremum = better.applyAsDouble(extremum, call.number(i));
        }
        return Call.result(extremum);
    }

    private static Object[] modf(Call call) {
        double value = call.number(1);
        double whole = value < 0 ? Math.ceil(value) : Math.floor(value);
        double rest = Double.isInfinite(value) ? 0 : value - whole;
        return Call.result(whole, Math.copySign(rest, value));
    }

    private static Object[] frexp(Call call) {
        double value = call.number(1);
        if (value == 0 || Double.isNaN(value) || Double.isInfinite(value)) {
            return Call.result(value, 0.0);
        }
        int exponent = 0;
        double fraction = value;
        if (Math.abs(fraction) < Double.MIN_NORMAL) {
            fraction *= 0x1p60;
            exponent = -60;
        }
        int shift = Math.getExponent(fraction) + 1;
        return Call.result(Math.scalb(fraction, -shift), (double) (exponent + shift));
    }

    private static Object[] ldexp(Call call) {
        int power = Math.max(-2 * LARGE_POWER, Math.min(2 * LARGE_POWER, call.integer(2)));
        return Call.result(Math.scalb(call.number(1), power));
    }
}
