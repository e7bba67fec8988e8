package io.ringkv.node.shared;

import io.ringkv.protocol.memory.MemoryBudget;

/** What the shards of one process share. */
public record SharedState(
        SharedSubscriptions subscriptions, SharedEpoch epoch, SharedStoreBytes storeBytes) {
    public SharedState(MemoryBudget memory) {
        this(new SharedSubscriptions(memory), new SharedEpoch(), new SharedStoreBytes());
    }
}
