package io.ringkv.script.lua;

import java.util.function.DoubleBinaryOperator;

/** The arithmetic operators, with the names of their metamethods. */
enum Arithmetic {
    ADD("__add", (a, b) -> a + b),
    SUBTRACT("__sub", (a, b) -> a - b),
    MULTIPLY("__mul", (a, b) -> a * b),
    DIVIDE("__div", (a, b) -> a / b),
    MODULO("__mod", (a, b) -> a - Math.floor(a / b) * b),
    POWER("__pow", StrictMath::pow),
    NEGATE("__unm", (a, b) -> -a);

    private final Text event;
    private final DoubleBinaryOperator operator;

    Arithmetic(String event, DoubleBinaryOperator operator) {
        this.event = Text.of(event);
        this.operator = operator;
    }

    Text event() {
        return event;
    }

    double apply(double left, double right) {
        return operator.applyAsDouble(left, right);
    }
}
