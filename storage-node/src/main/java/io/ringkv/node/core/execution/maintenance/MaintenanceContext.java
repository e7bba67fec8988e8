package io.ringkv.node.core.execution.maintenance;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.core.storage.slot.StoreCapacity;

/** The parts of a node that maintenance works with. */
public record MaintenanceContext(
        NodeConfig config,
        PrimaryRoles roles,
        RoleTable roleTable,
        SlotTable slots,
        SlotTotals totals,
        Rows rows,
        StoreCapacity capacity,
        AccessTimes accessTimes,
        WritePath writes,
        DurableView views,
        Peers peers,
        ClusterClock clock,
        MemoryAccount memory) {

    /** Whether this node or another one is so full that writes are refused. */
    boolean refusesWrites() {
        return writes.admission.full()
                || !capacity.evicts()
                        && peers.all().stream()
                                .anyMatch(peer -> peer.storeOverLimit().reported() > 0);
    }
}
