package io.ringkv.script.lua;

import static io.ringkv.script.lua.Nil.NIL;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/** Implements Lua's operators for values of any type, including metamethods. */
public final class Operations {
    private static final int LOOPS_MAX = 100;
    private static final Text INDEX = Text.of("__index");
    private static final Text NEW_INDEX = Text.of("__newindex");
    private static final Text CALL = Text.of("__call");
    private static final Text CONCAT = Text.of("__concat");
    private static final Text EQUAL = Text.of("__eq");
    private static final Text LESS = Text.of("__lt");
    private static final Text LESS_OR_EQUAL = Text.of("__le");

    private final Machine machine;
    private @Nullable Table stringMetatable;

    Operations(Machine machine) {
        this.machine = machine;
    }

    public void setStringMetatable(Table metatable) {
        stringMetatable = metatable;
    }

    public @Nullable Table metatable(Object value) {
        if (value instanceof Table table) {
            return table.metatable();
        }
        return value instanceof Text ? stringMetatable : null;
    }

    private Object handler(Object value, Text event) {
        Table metatable = metatable(value);
        return metatable == null ? NIL : metatable.get(event);
    }

    public Object index(Object indexed, Object key) {
        Object from = indexed;
        for (int i = 0; i < LOOPS_MAX; i++) {
            Object handler;
            if (from instanceof Table table) {
                Object value = table.get(key);
                if (value != NIL || table.metatable() == null) {
                    return value;
                }
                handler = handler(table, INDEX);
                if (handler == NIL) {
                    return NIL;
                }
            } else {
                handler = handler(from, INDEX);
                if (handler == NIL) {
                    throw typeError("index", from);
                }
            }
            if (handler instanceof Function) {
                return Values.first(machine.call(handler, from, key));
            }
            from = handler;
        }
        throw machine.error("loop in gettable");
    }

    public void setIndex(Object indexed, Object key, Object value) {
        Object to = indexed;
        for (int i = 0; i < LOOPS_MAX; i++) {
            Object handler;
            if (to instanceof Table table) {
                checkWritable(table);
                handler = table.metatable() == null || table.get(key) != NIL
                        ? NIL
                        : handler(table, NEW_INDEX);
                if (handler == NIL) {
                    setRaw(table, key, value);
                    return;
                }
            } else {
                handler = handler(to, NEW_INDEX);
                if (handler == NIL) {
                    throw typeError("index", to);
                }
            }
            if (handler instanceof Function) {
                machine.call(handler, to, key, value);
                return;
            }
            to = handler;
        }
        throw machine.error("loop in settable");
    }

    public void setRaw(Table table, Object key, Object value) {
        checkWritable(table);
        if (key == NIL) {
            throw machine.error("table index is nil");
        }
        if (key instanceof Double number && number.isNaN()) {
            throw machine.error("table index is NaN");
        }
        table.set(key, value);
    }

    public void checkWritable(Table table) {
        if (table.isReadOnly()) {
            throw machine.error("Attempt to modify a readonly table");
        }
    }

    Object callable(Object called) {
        Object handler = handler(called, CALL);
        if (!(handler instanceof Function)) {
            throw typeError("call", called);
        }
        return handler;
    }

    Object arithmetic(Arithmetic operator, Object left, Object right) {
        Double one = Numbers.of(left);
        Double other = Numbers.of(right);
        if (one != null && other != null) {
            return operator.apply(one, other);
        }
        Object handler = handler(left, operator.event());
        handler = handler == NIL ? handler(right, operator.event()) : handler;
        if (handler == NIL) {
            throw typeError("perform arithmetic on", one == null ? left : right);
        }
        return Values.first(machine.call(handler, left, right));
    }

    Object length(Object value) {
        if (value instanceof Text text) {
            return (double) text.length();
        }
        if (value instanceof Table table) {
            return (double) table.length();
        }
        throw typeError("get length of", value);
    }

    /** Concatenates values from right to left, joining each run of strings and numbers in one step. */
    Object concat(Object[] values) {
        int end = values.length;
        Object joined = values[--end];
        while (end > 0) {
            Object left = values[end - 1];
            Text right = Values.asText(joined);
            if (right != null && Values.asText(left) != null) {
                int from = end - 1;
                while (from > 0 && Values.asText(values[from - 1]) != null) {
                    from--;
                }
                values[end] = right;
                joined = join(Arrays.copyOfRange(values, from, end + 1));
                end = from;
            } else {
                Object handler = handler(left, CONCAT);
                handler = handler == NIL ? handler(joined, CONCAT) : handler;
                if (handler == NIL) {
                    throw typeError("concatenate", Values.asText(left) == null ? left : joined);
                }
                joined = Values.first(machine.call(handler, left, joined));
                end--;
            }
        }
        return joined;
    }

    private Text join(Object[] values) {
        Text[] texts = new Text[values.length];
        long length = 0;
        for (int i = 0; i < values.length; i++) {
            texts[i] = Call.text(values[i]);
            length += texts[i].length();
        }
        Bytes joined = new Bytes(machine);
        joined.reserve(length);
        for (Text each : texts) {
            joined.add(each);
        }
        return joined.toText();
    }

    public boolean equal(Object left, Object right) {
        if (left instanceof Text one && right instanceof Text other) {
            machine.chargeStringWork(one, other);
        }
        if (Values.rawEqual(left, right)) {
            return true;
        }
        if (!(left instanceof Table) || !(right instanceof Table)) {
            return false;
        }
        Object handler = handler(left, EQUAL);
        return handler != NIL
                && Values.rawEqual(handler, handler(right, EQUAL))
                && Values.isTrue(Values.first(machine.call(handler, left, right)));
    }

    public boolean less(Object left, Object right) {
        if (left instanceof Double one && right instanceof Double other) {
            return one < other;
        }
        if (left instanceof Text one && right instanceof Text other) {
            machine.chargeStringWork(one, other);
            return one.compareTo(other) < 0;
        }
        Object handler = sameHandler(left, right, LESS);
        if (handler == NIL) {
            throw orderError(left, right);
        }
        return Values.isTrue(Values.first(machine.call(handler, left, right)));
    }

    boolean lessOrEqual(Object left, Object right) {
        if (left instanceof Double one && right instanceof Double other) {
            return one <= other;
        }
        if (left instanceof Text one && right instanceof Text other) {
            machine.chargeStringWork(one, other);
            return one.compareTo(other) <= 0;
        }
        Object handler = sameHandler(left, right, LESS_OR_EQUAL);
        if (handler != NIL) {
            return Values.isTrue(Values.first(machine.call(handler, left, right)));
        }
        handler = sameHandler(left, right, LESS);
        if (handler == NIL) {
            throw orderError(left, right);
        }
        return !Values.isTrue(Values.first(machine.call(handler, right, left)));
    }

    private Object sameHandler(Object left, Object right, Text event) {
        Object handler = Values.type(left).equals(Values.type(right)) ? handler(left, event) : NIL;
        return Values.rawEqual(handler, handler(right, event)) ? handler : NIL;
    }

    private LuaError orderError(Object left, Object right) {
        String one = Values.type(left);
        String other = Values.type(right);
        return machine.error(
                one.equals(other)
                        ? "attempt to compare two " + one + " values"
                        : "attempt to compare " + one + " with " + other);
    }

    private LuaError typeError(String operation, Object value) {
        Frame frame = machine.frame();
        Names.Name name = frame == null || machine.memory().inLibrary()
                ? Names.Name.NONE
                : Names.operand(frame, value);
        return machine.error("attempt to " + operation + " "
                + (name.kind().isEmpty()
                        ? "a " + Values.type(value) + " value"
                        : name.kind() + " '" + name.name() + "' (a " + Values.type(value)
                                + " value)"));
    }
}
