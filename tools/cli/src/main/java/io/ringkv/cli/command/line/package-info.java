/** Runs input lines from the interactive shell, a pipe or {@code --command}. */
@NullMarked
package io.ringkv.cli.command.line;

import org.jspecify.annotations.NullMarked;
