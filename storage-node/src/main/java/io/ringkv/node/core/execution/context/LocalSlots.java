package io.ringkv.node.core.execution.context;

import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.scrub.ReadRepairQueue;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.core.storage.slot.StoreCapacity;

/** What this node has of the slots. */
public record LocalSlots(
        SlotTable slots,
        RoleTable roles,
        Rows rows,
        SlotTotals totals,

        StoreCapacity capacity,
        AccessTimes accessTimes,
        ReplyCache cache,
        ReadRepairQueue readRepairQueue,
        DurableEffects durableEffects) {}
