/** Rows, as stores keep them and as primaries replicate them. */
@NullMarked
package io.ringkv.model.record;

import org.jspecify.annotations.NullMarked;
