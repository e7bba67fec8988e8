/** Parsing and arithmetic for values that hold numbers. */
@NullMarked
package io.ringkv.protocol.value;

import org.jspecify.annotations.NullMarked;
