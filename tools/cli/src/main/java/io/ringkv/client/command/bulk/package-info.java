/** Bulk commands: scan, count, export, load, follow and delete-all. */
@NullMarked
package io.ringkv.client.command.bulk;

import org.jspecify.annotations.NullMarked;
