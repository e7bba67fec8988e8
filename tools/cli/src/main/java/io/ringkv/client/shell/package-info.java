/** Line editing for {@code kv} on a terminal. No other package uses JLine. */
@NullMarked
package io.ringkv.client.shell;

import org.jspecify.annotations.NullMarked;
