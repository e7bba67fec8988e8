/** Values that both the verbs and the Redis commands work on. */
@NullMarked
package io.ringkv.model.value;

import org.jspecify.annotations.NullMarked;
