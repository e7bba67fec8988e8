/** Client requests from arrival to reply, and the deduplication of retries by request id. */
@NullMarked
package io.ringkv.node.core.request;

import org.jspecify.annotations.NullMarked;
