/** The messages of pub/sub. */
@NullMarked
package io.ringkv.protocol.message;

import org.jspecify.annotations.NullMarked;
