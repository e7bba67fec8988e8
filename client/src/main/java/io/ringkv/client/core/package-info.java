/** The client's deterministic core: routing, retries and outcomes of requests. This package uses no clock and no IO. */
@NullMarked
package io.ringkv.client.core;

import org.jspecify.annotations.NullMarked;
