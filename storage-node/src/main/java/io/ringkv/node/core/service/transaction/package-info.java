/**
 * Cross-slot transactions. The primary of the transaction log is the transaction manager: it locks the slots of a batch
 * of transactions, runs them in order, and commits the batch in two phases. {@code docs/internals/decisions/transactions.md}
 * explains the protocol.
 */
@NullMarked
package io.ringkv.node.core.service.transaction;

import org.jspecify.annotations.NullMarked;
