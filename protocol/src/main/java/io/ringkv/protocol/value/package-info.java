/** The content of values: numbers, the extents of long strings, and JSON text. */
@NullMarked
package io.ringkv.protocol.value;

import org.jspecify.annotations.NullMarked;
