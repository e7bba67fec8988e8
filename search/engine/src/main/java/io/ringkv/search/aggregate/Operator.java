package io.ringkv.search.aggregate;

/** The operators with two operands. One whose symbol starts with that of another comes first. */
enum Operator {
    OR("||", 0),
    AND("&&", 1),
    EQUAL("==", 2),
    UNEQUAL("!=", 2),
    AT_MOST("<=", 2),
    AT_LEAST(">=", 2),
    LESS("<", 2),
    GREATER(">", 2),
    PLUS("+", 3),
    MINUS("-", 3),
    TIMES("*", 4),
    DIVIDED("/", 4),
    REMAINDER("%", 4),
    POWER("^", 5);

    private final String symbol;
    private final int precedence;

    Operator(String symbol, int precedence) {
        this.symbol = symbol;
        this.precedence = precedence;
    }

    String symbol() {
        return symbol;
    }

    int precedence() {
        return precedence;
    }

    /** Whether the right operand does not matter, and must not be evaluated. */
    boolean isDecidedBy(Value left) {
        return this == OR ? left.isTrue() : this == AND && !left.isTrue();
    }

    Value apply(Value left, Value right) {
        return switch (this) {
            case OR -> Value.of(left.isTrue() || right.isTrue());
            case AND -> Value.of(left.isTrue() && right.isTrue());
            case EQUAL -> Value.of(areEqual(left, right));
            case UNEQUAL -> Value.of(!areEqual(left, right));
            case AT_MOST -> Value.of(order(left, right) <= 0);
            case AT_LEAST -> Value.of(order(left, right) >= 0);
            case LESS -> Value.of(order(left, right) < 0);
            case GREATER -> Value.of(order(left, right) > 0);
            case PLUS -> Value.of(left.toNumber() + right.toNumber());
            case MINUS -> Value.of(left.toNumber() - right.toNumber());
            case TIMES -> Value.of(left.toNumber() * right.toNumber());
            case DIVIDED -> Value.of(quotient(left.toNumber(), right.toNumber()));
            case REMAINDER -> Value.of(left.toNumber() % right.toNumber());
            case POWER -> Value.of(power(left.toNumber(), right.toNumber()));
        };
    }

    private static boolean hasNumber(Value left, Value right) {
        return left.kind() == Value.Kind.NUMBER || right.kind() == Value.Kind.NUMBER;
    }

    private static boolean areEqual(Value left, Value right) {
        return hasNumber(left, right) ? left.asNumber() == right.asNumber() : left.equals(right);
    }

    /** Returns NaN, for which no comparison holds, if there is no order. */
    private static double order(Value left, Value right) {
        if (left.isNull() || right.isNull()) {
            return Double.NaN;
        }
        if (!hasNumber(left, right)) {
            return left.compareTo(right);
        }
        double one = left.toNumber();
        double other = right.toNumber();
        return one == other ? 0 : one - other;
    }

    private static double quotient(double dividend, double divisor) {
        return divisor == 0 ? Double.NaN : dividend / divisor;
    }

    /** C differs from Java in these cases. */
    private static double power(double base, double exponent) {
        return base == 1 || (base == -1 && Double.isInfinite(exponent))
                ? 1
                : StrictMath.pow(base, exponent);
    }
}
