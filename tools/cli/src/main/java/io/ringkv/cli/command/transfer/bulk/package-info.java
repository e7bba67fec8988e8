/** Bulk commands: scan, count, export, load, follow and delete-all. */
@NullMarked
package io.ringkv.cli.command.transfer.bulk;

import org.jspecify.annotations.NullMarked;
