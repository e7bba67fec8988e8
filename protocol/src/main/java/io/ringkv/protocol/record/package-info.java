/** Versions, request ids and the types of values. */
@NullMarked
package io.ringkv.protocol.record;

import org.jspecify.annotations.NullMarked;
