package io.ringkv.protocol.view;

import java.util.List;

/**
 * A node's data directory, identified by its data id; an empty replacement is another disk. Text form {@code n1/d41c}.
 */
public record Disk(String node, String dataId) {
    public static Disk parse(String text) {
        int slash = text.indexOf('/');
        if (slash <= 0) {
            throw new IllegalArgumentException("not a disk: " + text);
        }
        return new Disk(text.substring(0, slash), text.substring(slash + 1));
    }

    /** Returns the node ids of a replica set, in order. */
    public static List<String> nodes(List<Disk> replicaSet) {
        return replicaSet.stream().map(Disk::node).toList();
    }

    /** Called a few times for each of very many slots, most of which refer to the same object. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof Disk disk
                        && node.equals(disk.node)
                        && dataId.equals(disk.dataId);
    }

    @Override
    public int hashCode() {
        return node.hashCode() * 31 + dataId.hashCode();
    }

    @Override
    public String toString() {
        return node + "/" + dataId;
    }
}
