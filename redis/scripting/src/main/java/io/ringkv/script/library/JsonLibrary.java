package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Nil;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

/** The {@code cjson} library. */
public final class JsonLibrary {
    private JsonLibrary() {}

    public static Table make(Library library, JsonOptions options) {
        options.addTo(library);
        return library.add("encode", call -> {
                    requireOneArgument(call);
                    return Call.result(JsonEncoder.encode(call, options));
                })
                .add("decode", call -> {
                    requireOneArgument(call);
                    return Call.result(new JsonDecoder(call, options).decode());
                })
                .set("null", Nil.NULL_POINTER)
                .set("_NAME", Text.of("cjson"))
                .set("_VERSION", Text.of("2.1.0"))
                .table();
    }

    private static void requireOneArgument(Call call) {
        if (call.count() != 1) {
            throw call.argumentError(1, "expected 1 argument");
        }
    }
}
