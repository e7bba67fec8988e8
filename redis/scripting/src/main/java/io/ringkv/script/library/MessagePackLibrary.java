package io.ringkv.script.library;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

import java.util.ArrayList;
import java.util.List;

/** The {@code cmsgpack} library. */
public final class MessagePackLibrary {
    private MessagePackLibrary() {}

    public static Table make(Library library) {
        return library.add("pack", MessagePackLibrary::pack)
                .add("unpack", call -> unpack(call, 0, 0))
                .add("unpack_one", call -> unpack(call, 1, call.integer(2, 0)))
                .add("unpack_limit", call -> unpack(call, call.integer(2), call.integer(3, 0)))
                .set("_NAME", Text.of("cmsgpack"))
                .set("_VERSION", Text.of("lua-cmsgpack 0.4.0"))
                .set("_COPYRIGHT", Text.of("Copyright (C) 2012, Salvatore Sanfilippo"))
                .set("_DESCRIPTION", Text.of("MessagePack C implementation for Lua"))
                .table();
    }

    private static Object[] pack(Call call) {
        if (call.count() == 0) {
            throw call.argumentError(0, "MessagePack pack needs input.");
        }
        Bytes packed = new Bytes(call.machine());
        MessagePackEncoder encoder = new MessagePackEncoder(call, packed);
        for (Object value : call.arguments()) {
            encoder.add(value, 0);
        }
        return Call.result(packed.toText());
    }

    /**
     * Decodes up to {@code limit} values, or all. For a partial decode, the first result is the offset at which to
     * resume.
     */
    private static Object[] unpack(Call call, int limit, int offset) {
        Text text = call.text(1);
        if (offset < 0 || limit < 0) {
            throw call.error("Invalid request to unpack with offset of " + offset + " and limit of "
                    + text.length() + ".");
        }
        if (offset > text.length()) {
            throw call.error(
                    "Start offset " + offset + " greater than input length " + text.length() + ".");
        }
        boolean all = limit == 0 && offset == 0;
        MessagePackDecoder decoder = new MessagePackDecoder(call, text, offset);
        List<Object> values = new ArrayList<>();
        while (decoder.hasMore() && (all || values.size() < limit)) {
            decoder.checkCount(values.size());
            values.add(decoder.value(values.size()));
        }
        if (!all) {
            values.add(0, decoder.hasMore() ? (double) decoder.position() : -1.0);
        }
        return values.toArray();
    }
}
