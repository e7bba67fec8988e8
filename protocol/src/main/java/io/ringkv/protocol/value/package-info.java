/** Whole numbers, as Redis writes them. */
@NullMarked
package io.ringkv.protocol.value;

import org.jspecify.annotations.NullMarked;
