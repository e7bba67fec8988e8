/** Changes of the users, settings, libraries and indexes, and how they reach the nodes. */
@NullMarked
package io.ringkv.coordinator.core.catalog;

import org.jspecify.annotations.NullMarked;
