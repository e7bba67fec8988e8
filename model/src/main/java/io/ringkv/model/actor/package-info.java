/** What the cores of servers need besides the interface of an actor. */
@NullMarked
package io.ringkv.model.actor;

import org.jspecify.annotations.NullMarked;
