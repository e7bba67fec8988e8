/** Flow control for one connection: pipeline limits, reply order and time slices. */
@NullMarked
package io.ringkv.runtime.flow;

import org.jspecify.annotations.NullMarked;
