/** Unit tests of the coordinator's decisions, and tests of the whole core on a scripted network and log. */
@NullMarked
package io.ringkv.coordinator.core;

import org.jspecify.annotations.NullMarked;
