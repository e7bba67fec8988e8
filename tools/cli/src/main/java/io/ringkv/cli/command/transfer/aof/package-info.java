/** Loads Redis' append-only files. */
@NullMarked
package io.ringkv.cli.command.transfer.aof;

import org.jspecify.annotations.NullMarked;
