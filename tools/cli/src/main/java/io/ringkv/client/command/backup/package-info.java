/** {@code kv backup}: takes, checks, restores and lists backups of a cluster. */
@NullMarked
package io.ringkv.client.command.backup;

import org.jspecify.annotations.NullMarked;
