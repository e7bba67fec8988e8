/** TLS for connections with clients and between servers. */
@NullMarked
package io.ringkv.transport.tls;

import org.jspecify.annotations.NullMarked;
