package io.ringkv.protocol.view;

import io.ringkv.hashing.Shards;

import java.util.List;

/** Builds the view that clients and operators get, in which each node is represented by its first shard. */
final class NodeView {
    private final View shards;

    private NodeView(View shards) {
        this.shards = shards;
    }

    static View of(View shards) {
        NodeView merger = new NodeView(shards);
        return new View(
                        shards.clusterId(),
                        shards.clusterName(),
                        shards.epoch(),
                        shards.replicas(),
                        shards.virtualNodes(),
                        shards.members().stream()
                                .filter(member -> member.shard() == 0)
                                .map(merger::node)
                                .toList(),
                        shards.assignedSlots().stream()
                                .map(each -> new View.AssignedSlots(
                                        merger.assignment(each.assignment()), each.slots()))
                                .toList(),
                        shards.gaps(),
                        shards.coordinators())
                .withFormat(shards.format())
                .withSentinels(shards.sentinels())
                .with(shards.group());
    }

    private Member node(Member first) {
        return first.withSuspect(
                first.suspect() || shards.shardsOf(first.id()).stream().anyMatch(Member::suspect));
    }

    /** All shards of a process have the same incarnation, so that of the primary stays. */
    private Assignment assignment(Assignment ofShards) {
        return new Assignment(
                ofShards.term(),
                Shards.nodeOf(ofShards.primary()),
                ofShards.primaryIncarnation(),
                disks(ofShards.voters()),
                disks(ofShards.next()),
                ofShards.forced(),
                ofShards.priorReplicaSets().stream()
                        .map(prior -> new TermReplicaSet(prior.term(), disks(prior.voters())))
                        .toList());
    }

    private List<Disk> disks(List<Disk> ofShards) {
        return ofShards.stream().map(this::disk).toList();
    }

    /** A disk that has been replaced keeps its id, so that it still matches no member. */
    private Disk disk(Disk ofShard) {
        String node = Shards.nodeOf(ofShard.node());
        Member first = shards.member(node);
        return first != null && shards.holder(ofShard) != null
                ? first.disk()
                : new Disk(node, ofShard.dataId());
    }
}
