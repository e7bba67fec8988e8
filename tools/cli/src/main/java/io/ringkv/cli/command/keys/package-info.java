/** The commands about keys and channels, such as put, get and publish. */
@NullMarked
package io.ringkv.cli.command.keys;

import org.jspecify.annotations.NullMarked;
