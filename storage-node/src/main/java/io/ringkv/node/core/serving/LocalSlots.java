package io.ringkv.node.core.serving;

import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.retry.ReplyCache;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.scrub.ReadRepairQueue;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.node.core.slot.StoreCapacity;

/** What this node has of the slots. */
public record LocalSlots(
        SlotTable slots,
        RoleTable roles,
        Rows rows,
        StoreCapacity capacity,
        AccessTimes accessTimes,
        ReplyCache cache,
        ReadRepairQueue readRepairQueue) {}
