/** What only the rolling upgrade from format 5 needs. */
@NullMarked
package io.ringkv.model.access.upgrade;

import org.jspecify.annotations.NullMarked;
