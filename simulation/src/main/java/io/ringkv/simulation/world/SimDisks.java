package io.ringkv.simulation.world;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.StoredRows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.view.Disk;

import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The disks of the storage nodes' machines, by name. A disk outlives restarts, and can be replaced, copied and
 * restored.
 */
public final class SimDisks {
    /** A copy of a whole disk, with its id. */
    public record DiskCopy(String dataId, SimDisk.Copy content) {}

    private final Map<String, SimDisk> disks = new TreeMap<>();
    private final Map<String, String> dataIds = new TreeMap<>();
    private int wiped;

    public void add(SimHost node, SimDisk disk) {
        disks.put(node.name(), disk);
        dataIds.put(node.name(), "d" + disks.size());
    }

    public SimDisk of(SimHost node) {
        return Objects.requireNonNull(disks.get(node.name()));
    }

    /** Returns an empty id if the machine has no disk yet. */
    public String dataId(SimHost node) {
        return dataIds.getOrDefault(node.name(), "");
    }

    public Disk voter(SimHost node) {
        return new Disk(node.name(), dataId(node));
    }

    /** Returns a copy of the disk of a node that is not running. */
    public DiskCopy copy(SimHost node) {
        return new DiskCopy(dataId(node), of(node).copy());
    }

    /** Restores an old copy of the disk, which looks undamaged. */
    public void restore(SimHost node, DiskCopy copy) {
        dataIds.put(node.name(), copy.dataId());
        of(node).restore(copy.content());
    }

    /** Replaces the node's disk by an empty one. */
    public void wipe(SimHost node) {
        disks.keySet().stream()
                .filter(shard -> Shards.sameNode(shard, node.name()))
                .forEach(this::wipe);
    }

    /** Deletes the directory of one shard. */
    public void wipeShard(SimHost shard) {
        wipe(shard.name());
    }

    private void wipe(String shard) {
        Objects.requireNonNull(disks.get(shard)).wipe();
        dataIds.put(shard, "w" + ++wiped);
    }

    /** Whether the disk has a view, which means that the cluster exists. */
    public boolean hasView(SimHost node) {
        return of(node).viewEpoch() > 0;
    }

    /** Returns the disk's rows of one kind, by slot and key. */
    public Map<String, String> rows(SimHost node, RowSpace space) {
        Map<String, String> rows = new TreeMap<>();
        try (RowCursor cursor = of(node).scan(space)) {
            while (cursor.next()) {
                if (space == RowSpace.TOMBSTONE) {
                    rows.put(cursor.slot() + " " + StoredRows.describeTombstone(cursor), "");
                } else {
                    rows.put(
                            cursor.slot() + " " + HexFormat.of().formatHex(cursor.key()),
                            HexFormat.of().formatHex(cursor.row()));
                }
            }
        }
        return rows;
    }
}
