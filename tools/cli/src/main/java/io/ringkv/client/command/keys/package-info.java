/** The commands about keys and channels, such as put, get and publish. */
@NullMarked
package io.ringkv.client.command.keys;

import org.jspecify.annotations.NullMarked;
