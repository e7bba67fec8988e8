/** Tests of the stores against one contract, and against deliberately damaged files. */
@NullMarked
package io.ringkv.node.store;

import org.jspecify.annotations.NullMarked;
