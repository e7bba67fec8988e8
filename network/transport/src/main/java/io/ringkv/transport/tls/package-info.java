/** TLS for outbound connections, and certificates read from files. */
@NullMarked
package io.ringkv.transport.tls;

import org.jspecify.annotations.NullMarked;
