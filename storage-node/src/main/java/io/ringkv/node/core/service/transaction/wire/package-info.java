/** The messages between the transaction manager and the participants, and the stored form of an intent. */
@NullMarked
package io.ringkv.node.core.service.transaction.wire;

import org.jspecify.annotations.NullMarked;
