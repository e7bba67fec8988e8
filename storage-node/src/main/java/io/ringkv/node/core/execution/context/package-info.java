/** The parts of the lower layers that most requests and services use. */
@NullMarked
package io.ringkv.node.core.execution.context;

import org.jspecify.annotations.NullMarked;
