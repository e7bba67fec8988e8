/** The commands about keys, such as put and get. */
@NullMarked
package io.ringkv.client.command.keys;

import org.jspecify.annotations.NullMarked;
