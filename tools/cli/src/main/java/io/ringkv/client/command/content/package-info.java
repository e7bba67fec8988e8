/** Reads, writes and compares collections, for backups, exports and loads. */
@NullMarked
package io.ringkv.client.command.content;

import org.jspecify.annotations.NullMarked;
