/** Reads, writes and compares collections, for backups, exports and loads. */
@NullMarked
package io.ringkv.cli.command.transfer.content;

import org.jspecify.annotations.NullMarked;
