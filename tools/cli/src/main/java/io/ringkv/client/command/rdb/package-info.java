/** Loads and exports Redis' RDB files. */
@NullMarked
package io.ringkv.client.command.rdb;

import org.jspecify.annotations.NullMarked;
