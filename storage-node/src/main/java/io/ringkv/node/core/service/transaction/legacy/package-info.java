/** Ends the commit groups that release 0.4.0 has left undecided. */
@NullMarked
package io.ringkv.node.core.service.transaction.legacy;

import org.jspecify.annotations.NullMarked;
