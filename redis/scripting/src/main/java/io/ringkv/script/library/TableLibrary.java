package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

/** The {@code table} library. */
public final class TableLibrary {
    private TableLibrary() {}

    public static Table make(Library library) {
        return library.add("concat", TableLibrary::concat)
                .add("foreach", TableLibrary::forEach)
                .add("foreachi", TableLibrary::forEachIndexed)
                .add("getn", call -> Call.result((double) call.table(1).length()))
                .add("insert", TableLibrary::insert)
                .add("maxn", TableLibrary::largestIndex)
                .add("remove", TableLibrary::remove)
                .add("setn", call -> {
                    call.table(1);
                    throw call.error("'setn' is obsolete");
                })
                .add("sort", Sort::sort)
                .table();
    }

    private static Object[] concat(Call call) {
        Text separator = call.has(2) ? call.text(2) : Text.EMPTY;
        Table table = call.table(1);
        int first = call.integer(3, 1);
        int last = call.has(4) ? call.integer(4) : table.length();
        Bytes joined = new Bytes(call.machine());
        for (long i = first; i <= last; i++) {
            Object value = table.get((double) i);
            Text text = Values.asText(value);
            if (text == null) {
                throw call.error("invalid value (" + Values.type(value) + ") at index " + i
                        + " in table for 'concat'");
            }
            joined.add(text);
            if (i < last) {
                joined.add(separator);
            }
            call.machine().work(1);
        }
        return Call.result(joined.toText());
    }

    private static Object[] forEach(Call call) {
        Table table = call.table(1);
        Object function = call.function(2);
        int position = table.next(0);
        while (position > 0) {
            Object key = table.keyAt(position);
            Object[] results = call.machine().call(function, key, table.valueAt(position));
            if (Values.first(results) != NIL) {
                return Call.result(results[0]);
            }
            position = table.next(table.position(key));
        }
        return Call.nothing();
    }

    private static Object[] forEachIndexed(Call call) {
        Table table = call.table(1);
        int length = table.length();
        Object function = call.function(2);
        for (double i = 1; i <= length; i++) {
            Object[] results = call.machine().call(function, i, table.get(i));
            if (Values.first(results) != NIL) {
                return Call.result(results[0]);
            }
        }
        return Call.nothing();
    }

    private static Object[] insert(Call call) {
        Table table = call.table(1);
        int end = table.length() + 1;
        if (call.count() < 2 || call.count() > 3) {
            throw call.error("wrong number of arguments to 'insert'");
        }
        int targetIndex = call.count() == 2 ? end : call.integer(2);
        call.machine().operations().checkWritable(table);
        for (int i = Math.max(end, targetIndex); i > targetIndex; i--) {
            table.set(i, table.get((double) (i - 1)));
            call.machine().work(1);
        }
        table.set(targetIndex, call.get(call.count()));
        return Call.nothing();
    }

    private static Object[] remove(Call call) {
        Table table = call.table(1);
        int end = table.length();
        int targetIndex = call.integer(2, end);
        if (targetIndex < 1 || targetIndex > end) {
            return Call.nothing();
        }
        call.machine().operations().checkWritable(table);
        Object removed = table.get((double) targetIndex);
        for (int i = targetIndex; i < end; i++) {
            table.set(i, table.get(i + 1.0));
            call.machine().work(1);
        }
        table.set(end, NIL);
        return Call.result(removed);
    }

    private static Object[] largestIndex(Call call) {
        Table table = call.table(1);
        double largest = 0;
        for (int i = table.next(0); i > 0; i = table.next(i)) {
            if (table.keyAt(i) instanceof Double index) {
                largest = Math.max(largest, index);
            }
            call.machine().work(1);
        }
        return Call.result(largest);
    }
}
