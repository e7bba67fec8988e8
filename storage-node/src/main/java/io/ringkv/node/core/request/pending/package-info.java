/** Client requests from arrival to reply, and the deduplication of retries by request id. */
@NullMarked
package io.ringkv.node.core.request.pending;

import org.jspecify.annotations.NullMarked;
