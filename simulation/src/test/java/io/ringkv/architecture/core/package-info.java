/** Test fixtures that obey or violate the bans for cores. */
@NullMarked
package io.ringkv.architecture.core;

import org.jspecify.annotations.NullMarked;
