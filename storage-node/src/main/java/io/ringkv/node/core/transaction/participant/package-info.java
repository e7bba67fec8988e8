/** What a primary keeps for transactions: the locks and intents of its slots, and the log of decisions. */
@NullMarked
package io.ringkv.node.core.transaction.participant;

import org.jspecify.annotations.NullMarked;
