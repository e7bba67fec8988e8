/** The interface through which the node drives its services. */
@NullMarked
package io.ringkv.node.core.service.turn;

import org.jspecify.annotations.NullMarked;
