/** Gets the request path compiled before clients need it, by running requests against scratch nodes. */
@NullMarked
package io.ringkv.node.warmup;

import org.jspecify.annotations.NullMarked;
