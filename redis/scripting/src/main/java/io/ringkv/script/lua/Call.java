package io.ringkv.script.lua;

import static io.ringkv.script.lua.Nil.NIL;

import org.jspecify.annotations.Nullable;

/** A call of a library function: gives access to its arguments, and checks them with Lua's own error texts. */
public final class Call {
    private static final Object[] NOTHING = {};

    private final Machine machine;
    private final Object[] arguments;
    /** Whether the caller is a script rather than another library function. */
    private final boolean byScript;

    Call(Machine machine, Object[] arguments, boolean byScript) {
        this.machine = machine;
        this.arguments = arguments;
        this.byScript = byScript;
    }

    public Machine machine() {
        return machine;
    }

    public Memory memory() {
        return machine.memory();
    }

    public int count() {
        return arguments.length;
    }

    public Object[] arguments() {
        return arguments;
    }

    /** Returns an argument by its 1-based index; nil if it is absent. */
    public Object get(int index) {
        return index <= arguments.length ? arguments[index - 1] : NIL;
    }

    public boolean has(int index) {
        return get(index) != NIL;
    }

    public Object any(int index) {
        if (index > arguments.length) {
            throw argumentError(index, "value expected");
        }
        return arguments[index - 1];
    }

    public double number(int index) {
        Double number = Numbers.of(get(index));
        if (number == null) {
            throw typeError(index, "number");
        }
        return number;
    }

    public double number(int index, double otherwise) {
        return has(index) ? number(index) : otherwise;
    }

    public int integer(int index) {
        return (int) Numbers.toLong(number(index));
    }

    public int integer(int index, int otherwise) {
        return has(index) ? integer(index) : otherwise;
    }

    public Text text(int index) {
        Text text = Values.asText(get(index));
        if (text == null) {
            throw typeError(index, "string");
        }
        return text;
    }

    public Table table(int index) {
        if (get(index) instanceof Table table) {
            return table;
        }
        throw typeError(index, "table");
    }

    public Object function(int index) {
        if (get(index) instanceof Function function) {
            return function;
        }
        throw typeError(index, "function");
    }

    public LuaError typeError(int index, String expected) {
        String found = index > arguments.length ? "no value" : Values.type(get(index));
        return argumentError(index, expected + " expected, got " + found);
    }

    /** Returns a "bad argument" error, which names the function as the script called it. */
    public LuaError argumentError(int index, String message) {
        Frame caller = machine.frame();
        Names.Name name = byScript && caller != null ? Names.called(caller) : Names.Name.NONE;
        String called = name.name().isEmpty() ? "?" : name.name();
        if (!name.isMethod()) {
            return error("bad argument #" + index + " to '" + called + "' (" + message + ")");
        }
        return error(
                index == 1
                        ? "calling '" + called + "' on bad self (" + message + ")"
                        : "bad argument #" + (index - 1) + " to '" + called + "' (" + message
                                + ")");
    }

    /** Returns an error prefixed with the source position of the call. */
    public LuaError error(String message) {
        return new LuaError(where(1) + message);
    }

    /** Returns the source position of the caller at the given stack level; 1 is the direct caller. */
    public String where(int level) {
        Frame target = byScript ? machine.frame() : null;
        int left = level - 1;
        while (target != null && left > 0) {
            left -= target.tailCalls + 1;
            target = left < 0 || target.calledByLibrary ? null : target.caller;
        }
        return Machine.where(target);
    }

    /** Converts a string or a number to text; anything else to the empty string. */
    public static Text text(Object value) {
        Text text = Values.asText(value);
        return text == null ? Text.EMPTY : text;
    }

    public static Object[] nothing() {
        return NOTHING;
    }

    public static Object[] result(Object... values) {
        return values;
    }

    public static Object[] result(Text text) {
        return new Object[] {text};
    }

    public static Object orNil(@Nullable Object value) {
        return value == null ? NIL : value;
    }
}
