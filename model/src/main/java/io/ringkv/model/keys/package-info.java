/** Patterns and ranges of keys, and the parts in which a collection travels. */
@NullMarked
package io.ringkv.model.keys;

import org.jspecify.annotations.NullMarked;
