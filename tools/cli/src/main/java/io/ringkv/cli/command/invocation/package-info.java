/** One run of a command: its streams, common options, prompts and exit codes. */
@NullMarked
package io.ringkv.cli.command.invocation;

import org.jspecify.annotations.NullMarked;
