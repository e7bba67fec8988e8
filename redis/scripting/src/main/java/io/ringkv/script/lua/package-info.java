/**
 * Lua 5.1 as Redis scripts see it: the values, and the virtual machine that runs compiled functions within limits on
 * time and memory. Only LuaJ's compiler is used.
 */
@NullMarked
package io.ringkv.script.lua;

import org.jspecify.annotations.NullMarked;
