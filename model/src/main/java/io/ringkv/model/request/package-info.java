/** Typed forms of requests. The sender and the receiver share one type, which alone knows the options. */
@NullMarked
package io.ringkv.model.request;

import org.jspecify.annotations.NullMarked;
