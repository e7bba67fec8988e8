package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;

/** The way to the transaction manager, which is in a higher layer. */
public interface TransactionRoute {
    /** Takes a request that is known to need several slots. */
    void add(Operation operation);

    /** Takes one that has turned out to need them on its primary. The later requests of its slot must wait for it. */
    void addFromSlot(Operation operation, PrimaryRole role);
}
