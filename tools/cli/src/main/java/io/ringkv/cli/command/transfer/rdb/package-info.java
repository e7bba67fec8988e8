/** Loads and exports Redis' RDB files. */
@NullMarked
package io.ringkv.cli.command.transfer.rdb;

import org.jspecify.annotations.NullMarked;
