/** Line editing for {@code kv} on a terminal. No other package uses JLine. */
@NullMarked
package io.ringkv.cli.shell;

import org.jspecify.annotations.NullMarked;
