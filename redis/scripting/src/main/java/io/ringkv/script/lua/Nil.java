package io.ringkv.script.lua;

/**
 * Lua's nil, and the null of cjson, which Lua sees as a light userdata. The other values are {@link Boolean},
 * {@link Double}, {@link Text}, {@link Table} and {@link Function}.
 */
public enum Nil {
    NIL,
    NULL_POINTER
}
