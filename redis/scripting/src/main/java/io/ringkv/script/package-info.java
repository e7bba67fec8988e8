/**
 * Runs the Lua scripts of Redis clients. {@link io.ringkv.script.ScriptEngine} does no I/O, has no threads and reads no
 * clock, so a script with the same arguments and replies always gives the same result.
 *
 * <p>Differences from Redis: "goto" is a reserved word, and "break" may appear anywhere in
 * a block; a constant expression never yields negative zero, and NaN always
 * prints as "-nan"; a script that holds too much memory gets an error.
 */
@NullMarked
package io.ringkv.script;

import org.jspecify.annotations.NullMarked;
