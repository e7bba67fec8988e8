/** {@code kv backup}: takes, checks, restores, lists and schedules backups of a cluster, and deletes old ones. */
@NullMarked
package io.ringkv.cli.command.backup;

import org.jspecify.annotations.NullMarked;
