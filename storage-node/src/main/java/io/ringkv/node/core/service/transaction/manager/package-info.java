/** The transaction manager: queues transactions, evaluates them in batches on fetched rows, and commits each batch. */
@NullMarked
package io.ringkv.node.core.service.transaction.manager;

import org.jspecify.annotations.NullMarked;
