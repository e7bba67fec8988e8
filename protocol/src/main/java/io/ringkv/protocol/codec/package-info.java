/**
 * Encodes and decodes requests, replies and pushes. The decoders accept arbitrarily fragmented input and buffer no more
 * than the limits allow. They read back exactly what the encoders write.
 */
@NullMarked
package io.ringkv.protocol.codec;

import org.jspecify.annotations.NullMarked;
