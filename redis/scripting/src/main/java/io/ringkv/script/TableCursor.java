package io.ringkv.script;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Table;

/**
 * The iteration state of a table that is being written as a reply. Redis limits nesting by its Lua stack size, so this
 * tracks the stack slot that each value would take there.
 */
final class TableCursor {
    static final int FIRST_SLOT = 2;
    static final int LAST_SLOT = 7_996;

    private enum Kind {
        ARRAY,
        MAP,
        SET
    }

    private final Kind kind;
    private final Table table;
    private final int stackSlot;
    private final int length;
    private int position;
    private boolean atKey;

    private TableCursor(Kind kind, Table table, int stackSlot, int length) {
        this.kind = kind;
        this.table = table;
        this.stackSlot = stackSlot;
        this.length = length;
    }

    /** Iterates over the array values before the first nil. */
    static TableCursor array(Table table, int stackSlot) {
        int length = 0;
        while (table.get(length + 1.0) != NIL) {
            length++;
        }
        return new TableCursor(Kind.ARRAY, table, stackSlot, length);
    }

    static TableCursor map(Table table, int stackSlot) {
        return new TableCursor(Kind.MAP, table, stackSlot, 0);
    }

    static TableCursor set(Table table, int stackSlot) {
        return new TableCursor(Kind.SET, table, stackSlot, 0);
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

    int stackSlot() {
        return stackSlot
                + switch (kind) {
                    case ARRAY -> 1;
                    case SET -> 3;
                    case MAP -> atKey ? 4 : 3;
                };
    }
}
