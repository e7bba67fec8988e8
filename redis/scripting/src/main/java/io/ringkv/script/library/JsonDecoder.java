package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Nil;
import io.ringkv.script.lua.Table;

/** Reads JSON, as cjson.decode does. */
final class JsonDecoder {
    private final Call call;
    private final JsonOptions options;
    private final JsonTokens tokens;
    private int depth;

    JsonDecoder(Call call, JsonOptions options) {
        this.call = call;
        this.options = options;
        tokens = new JsonTokens(call, options);
    }

    Object decode() {
        tokens.next();
        Object value = value();
        tokens.next();
        if (tokens.kind() != JsonTokens.Kind.T_END) {
            throw expected("the end");
        }
        return value;
    }

    private LuaError expected(String what) {
        return call.error("Expected " + what + " but found " + tokens.found() + " at character "
                + (tokens.start() + 1));
    }

    private Object value() {
        return switch (tokens.kind()) {
            case T_STRING, T_NUMBER, T_BOOLEAN -> tokens.value();
            case T_NULL -> Nil.NULL_POINTER;
            case T_OBJ_BEGIN -> object();
            case T_ARR_BEGIN -> array();
            default -> throw expected("value");
        };
    }

    private void descend() {
        depth++;
        if (depth > options.decodeDepthMax || depth > JsonTokens.DEPTH_MAX) {
            throw call.error("Found too many nested data structures (" + depth + ") at character "
                    + tokens.end());
        }
    }

    private Table object() {
        descend();
        Table table = new Table(call.memory());
        tokens.next();
        boolean more = tokens.kind() != JsonTokens.Kind.T_OBJ_END;
        while (more) {
            if (tokens.kind() != JsonTokens.Kind.T_STRING) {
                throw expected("object key string");
            }
            Object key = tokens.value();
            tokens.next();
            if (tokens.kind() != JsonTokens.Kind.T_COLON) {
                throw expected("colon");
            }
            tokens.next();
            table.set(key, value());
            more = hasMore(JsonTokens.Kind.T_OBJ_END, "comma or object end");
        }
        depth--;
        return table;
    }

    private Table array() {
        descend();
        Table table = new Table(call.memory());
        tokens.next();
        boolean more = tokens.kind() != JsonTokens.Kind.T_ARR_END;
        for (int i = 1; more; i++) {
            table.set(i, value());
            more = hasMore(JsonTokens.Kind.T_ARR_END, "comma or array end");
        }
        depth--;
        return table;
    }

    /**
     * Reads the token after a value. Returns false at the closing token; after a comma, reads the next value's first
     * token.
     */
    private boolean hasMore(JsonTokens.Kind end, String what) {
        tokens.next();
        if (tokens.kind() == end) {
            return false;
        }
        if (tokens.kind() != JsonTokens.Kind.T_COMMA) {
            throw expected(what);
        }
        tokens.next();
        return true;
    }
}
