package io.ringkv.script;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Table;

/**
 * The iteration state of a table that is being written as a reply. Redis limits nesting by its Lua stack size, so this
 * tracks the stack slot that each value would take there.
 */
final class Nested {
    static final int FIRST_SLOT = 2;
    static final int LAST_SLOT = 7_996;

    private enum Kind {
        ARRAY,
        MAP,
        SET
    }

    private final Kind kind;
    private final Table table;
    private final int slot;
    private final int length;
    private int position;
    private boolean atKey;

    private Nested(Kind kind, Table table, int slot, int length) {
        this.kind = kind;
        this.table = table;
        this.slot = slot;
        this.length = length;
    }

    /** Iterates over the array values before the first nil. */
    static Nested array(Table table, int slot) {
        int length = 0;
        while (table.get(length + 1.0) != NIL) {
            length++;
        }
        return new Nested(Kind.ARRAY, table, slot, length);
    }

    static Nested map(Table table, int slot) {
        return new Nested(Kind.MAP, table, slot, 0);
    }

    static Nested set(Table table, int slot) {
        return new Nested(Kind.SET, table, slot, 0);
    }

    int length() {
        return length;
    }

    /** Advances to the next value; false at the end. */
    boolean next() {
        if (kind == Kind.ARRAY) {
            return ++position <= length;
        }
        if (kind == Kind.MAP && atKey) {
            atKey = false;
            return true;
        }
        position = table.next(position);
        atKey = true;
        return position > 0;
    }

    Object value() {
        if (kind == Kind.ARRAY) {
            return table.get((double) position);
        }
        return atKey ? table.keyAt(position) : table.valueAt(position);
    }

    int slot() {
        return slot
                + switch (kind) {
                    case ARRAY -> 1;
                    case SET -> 3;
                    case MAP -> atKey ? 4 : 3;
                };
    }
}
