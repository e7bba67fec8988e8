/** A server's TLS: its certificate, accepted connections, and the CA that servers derive from the cluster's secret. */
@NullMarked
package io.ringkv.runtime.tls;

import org.jspecify.annotations.NullMarked;
