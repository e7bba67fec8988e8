package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Words;

import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The table of the functions. */
final class Functions {
    private static final double LOG_OF_2 = StrictMath.log(2);

    private record Definition(int argumentsMin, int argumentsMax, Function<Call, Value> body) {}

    private Functions() {}

    /** @param name in lower case */
    static Expression call(String name, List<Expression> arguments) throws RespException {
        Definition function = definition(name);
        if (arguments.size() < function.argumentsMin || arguments.size() > function.argumentsMax) {
            throw new RespException("Function " + Words.quoted(name) + " cannot take "
                    + arguments.size() + " arguments");
        }
        return (evaluator, row) -> function.body.apply(new Call(evaluator, row, arguments));
    }

    private static Definition definition(String name) throws RespException {
        return switch (name) {
            case "exists" -> new Definition(1, 1, call -> Value.of(call.exists(0)));
            case "case" -> new Definition(3, 3, call -> call.get(call.get(0).isTrue() ? 1 : 2));
            case "to_number" ->
                new Definition(1, 1, call -> Value.of(call.get(0).toNumber()));
            case "to_str" -> new Definition(1, 1, call -> Value.of(call.get(0).toText()));
            case "abs" -> math(Math::abs);
            case "ceil" -> math(Math::ceil);
            case "floor" -> math(Math::floor);
            case "sqrt" -> math(Math::sqrt);
            case "exp" -> math(StrictMath::exp);
            case "log" -> math(StrictMath::log);
            case "log2" -> math(Functions::log2);
            case "upper" ->
                new Definition(1, 1, call -> StringFunctions.changeCase(call, 'a', 'A'));
            case "lower" ->
                new Definition(1, 1, call -> StringFunctions.changeCase(call, 'A', 'a'));
            case "strlen" ->
                new Definition(1, 1, call -> Value.of(call.string(0).length()));
            case "startswith" ->
                new Definition(2, 2, call -> Value.of(call.string(0).startsWith(call.string(1))));
            case "contains" -> new Definition(2, 2, StringFunctions::contains);
            case "substr" -> new Definition(3, 3, StringFunctions::substring);
            case "format" -> new Definition(1, Integer.MAX_VALUE, StringFunctions::format);
            case "split" -> new Definition(1, 3, StringFunctions::split);
            case "timefmt" -> new Definition(1, 2, TimeFunctions::format);
            case "parsetime" -> new Definition(2, 2, TimeFunctions::parse);
            case "minute" -> time(time -> time.truncatedTo(ChronoUnit.MINUTES).toEpochSecond());
            case "hour" -> time(time -> time.truncatedTo(ChronoUnit.HOURS).toEpochSecond());
            case "day" -> time(time -> time.truncatedTo(ChronoUnit.DAYS).toEpochSecond());
            case "month" ->
                time(time -> time.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1).toEpochSecond());
            case "dayofweek" -> time(time -> time.getDayOfWeek().getValue() % 7);
            case "dayofmonth" -> time(ZonedDateTime::getDayOfMonth);
            case "dayofyear" -> time(time -> time.getDayOfYear() - 1);
            case "monthofyear" -> time(time -> time.getMonthValue() - 1);
            case "year" -> time(ZonedDateTime::getYear);
            case "geodistance" -> new Definition(2, 4, GeoDistance::of);
            default -> throw Words.unsupported("the function " + Words.quoted(name));
        };
    }

    private static Definition math(DoubleUnaryOperator function) {
        return new Definition(
                1, 1, call -> Value.of(function.applyAsDouble(call.get(0).asNumber())));
    }

    /** Exact for powers of two, so that its floor and ceiling are right. */
    private static double log2(double number) {
        int exponent = Math.getExponent(number);
        return exponent + StrictMath.log(Math.scalb(number, -exponent)) / LOG_OF_2;
    }

    private static Definition time(ToLongFunction<ZonedDateTime> part) {
        return new Definition(1, 1, call -> TimeFunctions.part(call.get(0), part));
    }
}
