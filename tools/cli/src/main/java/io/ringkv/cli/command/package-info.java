/**
 * The program {@code kv}: its table of commands, the shell, and the quickstart. The packages below have the other
 * commands.
 */
@NullMarked
package io.ringkv.cli.command;

import org.jspecify.annotations.NullMarked;
