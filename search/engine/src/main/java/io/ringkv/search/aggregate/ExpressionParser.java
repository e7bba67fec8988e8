package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Parses an expression by precedence climbing. Operators in a row are evaluated in a loop, so only nesting needs the stack. */
final class ExpressionParser {

    static final int DEPTH_MAX = 64;

    private record Operation(Operator operator, Expression right) {}

    private final ExpressionText in;
    private final PropertyResolver properties;
    private final Function<String, byte @Nullable []> parameters;
    private int depth;

    private ExpressionParser(
            byte[] text,
            PropertyResolver properties,
            Function<String, byte @Nullable []> parameters) {
        this.in = new ExpressionText(text);
        this.properties = properties;
        this.parameters = parameters;
    }

    static Expression parse(
            byte[] text,
            PropertyResolver properties,
            Function<String, byte @Nullable []> parameters)
            throws RespException {

        ExpressionParser parser = new ExpressionParser(text, properties, parameters);
        Expression expression = parser.operations(0);
        if (parser.in.peek() >= 0) {
            throw parser.in.syntaxError();
        }
        return expression;
    }

    /** All nesting passes through here. */
    private Expression operations(int precedenceMin) throws RespException {
        if (++depth > DEPTH_MAX) {
            throw new RespException("Syntax error: an expression may be nested at most " + DEPTH_MAX
                    + " levels deep");
        }
        Expression first = operand();
        List<Operation> rest = new ArrayList<>();
        for (Operator next = operator(precedenceMin);
                next != null;
                next = operator(precedenceMin)) {
            // Only powers group from the right.
            rest.add(new Operation(
                    next, operations(next.precedence() + (next == Operator.POWER ? 0 : 1))));
        }
        depth--;
        return rest.isEmpty() ? first : chain(first, rest);
    }

    private @Nullable Operator operator(int precedenceMin) {
        for (Operator operator : Operator.values()) {
            if (operator.precedence() >= precedenceMin && in.take(operator.symbol())) {
                return operator;
            }
        }
        return null;
    }

    private static Expression chain(Expression first, List<Operation> rest) {
        return (evaluator, row) -> {
            Value value = evaluator.valueOf(first, row);
            for (Operation next : rest) {
                evaluator.spend(1);
                value = next.operator.isDecidedBy(value)
                        ? Value.of(value.isTrue())
                        : next.operator.apply(value, evaluator.valueOf(next.right, row));
            }
            return value;
        };
    }

    private Expression operand() throws RespException {
        if (in.take("(")) {
            Expression inner = operations(0);
            in.expect(")");
            return inner;
        }
        if (in.take("!")) {
            return prefixed(value -> Value.of(!value.isTrue()));
        }
        if (in.take("-")) {
            return prefixed(value -> Value.of(-value.toNumber()));
        }
        return in.take("+") ? prefixed(value -> Value.of(value.toNumber())) : element();
    }

    private Expression prefixed(UnaryOperator<Value> operator) throws RespException {
        Expression operand = operations(Integer.MAX_VALUE);
        return (evaluator, row) -> operator.apply(evaluator.valueOf(operand, row));
    }

    private Expression element() throws RespException {
        if (in.take("@")) {
            String name = in.name();
            return new Expression.Property(name, properties.resolve(name));
        }
        if (in.take("$")) {
            return parameter(in.name());
        }
        int next = in.peek();
        if (next == '"' || next == '\'') {
            return constant(Value.of(in.quoted()));
        }
        return next == '.' || Character.isDigit(next)
                ? constant(Value.of(in.number()))
                : named(in.name());
    }

    /** It is a string, which operators convert where they need a number. */
    private Expression parameter(String name) throws RespException {
        byte[] value = parameters.apply(name);
        if (value == null) {
            throw new RespException("No such parameter " + Words.quoted(name));
        }
        // Converted on each use, because a copy for each mention would not be accounted for.
        return (evaluator, row) -> evaluator.string(new String(value, StandardCharsets.ISO_8859_1));
    }

    private Expression named(String name) throws RespException {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        if (in.take("(")) {
            return Functions.call(lowerCase, arguments());
        }
        return switch (lowerCase) {
            case "inf" -> constant(Value.of(Double.POSITIVE_INFINITY));
            case "null" -> constant(Value.NULL);
            default ->
                throw new RespException("Syntax error: unknown symbol " + Words.quoted(name));
        };
    }

    private List<Expression> arguments() throws RespException {
        List<Expression> arguments = new ArrayList<>();
        if (!in.isAt(")")) {
            do {
                arguments.add(operations(0));
            } while (in.take(","));
        }
        in.expect(")");
        return arguments;
    }

    private static Expression constant(Value value) {
        return (evaluator, row) -> value;
    }
}
