/** What only the metadata of releases before the previous one needs. */
@NullMarked
package io.ringkv.coordinator.core.legacy;

import org.jspecify.annotations.NullMarked;
