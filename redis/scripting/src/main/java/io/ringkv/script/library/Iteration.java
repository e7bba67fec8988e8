package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Native;
import io.ringkv.script.lua.Table;

/** The iterator functions next, pairs and ipairs. */
final class Iteration {
    private Iteration() {}

    static void addTo(Library globals) {
        Memory memory = globals.memory();
        Native next = new Native(memory, Iteration::next);
        Native ipairsNext = new Native(memory, Iteration::ipairsNext);
        globals.set("next", next)
                .add("pairs", call -> Call.result(next, call.table(1), NIL))
                .add("ipairs", call -> Call.result(ipairsNext, call.table(1), 0.0));
    }

    private static Object[] next(Call call) {
        Table table = call.table(1);
        int position = table.position(call.get(2));
        if (position < 0) {
            throw call.machine().error("invalid key to 'next'");
        }
        int next = table.next(position);
        return next == 0 ? Call.result(NIL) : Call.result(table.keyAt(next), table.valueAt(next));
    }

    private static Object[] ipairsNext(Call call) {
        double index = call.integer(2) + 1.0;
        Object value = call.table(1).get(index);
        return value == NIL ? Call.nothing() : Call.result(index, value);
    }
}
