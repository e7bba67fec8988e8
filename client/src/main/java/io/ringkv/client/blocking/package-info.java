/** Runs blocking commands, such as {@code BLPOP}, on dedicated connections. It does no I/O of its own. */
@NullMarked
package io.ringkv.client.blocking;

import org.jspecify.annotations.NullMarked;
