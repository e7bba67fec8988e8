/** The interface between a deterministic process and its environment: input events and network output. */
@NullMarked
package io.ringkv.protocol.actor;

import org.jspecify.annotations.NullMarked;
