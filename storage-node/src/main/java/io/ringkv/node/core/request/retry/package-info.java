/** The reply cache, with which a primary executes a retried request only once. */
@NullMarked
package io.ringkv.node.core.request.retry;

import org.jspecify.annotations.NullMarked;
