/** A server's loop over real loopback sockets. */
@NullMarked
package io.ringkv.runtime;

import org.jspecify.annotations.NullMarked;
