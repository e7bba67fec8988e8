/** Encodes the frames that carry requests and replies between nodes. */
@NullMarked
package io.ringkv.node.core.request.codec;

import org.jspecify.annotations.NullMarked;
