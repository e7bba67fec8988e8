/** How a command is declared, looked up and executed. */
@NullMarked
package io.ringkv.redis.command;

import org.jspecify.annotations.NullMarked;
