/** What a primary keeps for transactions: the locks and intents of its slots, and the log of decisions. */
@NullMarked
package io.ringkv.node.core.service.transaction.participant;

import org.jspecify.annotations.NullMarked;
