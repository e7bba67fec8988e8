/** Function libraries, as the cluster stores them. */
@NullMarked
package io.ringkv.model.library;

import org.jspecify.annotations.NullMarked;
