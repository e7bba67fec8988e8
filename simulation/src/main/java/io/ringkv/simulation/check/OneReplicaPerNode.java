package io.ringkv.simulation.check;

import io.ringkv.hashing.Shards;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import java.util.List;

/** No replica set, current or pending, has two shards of one node, because these fail together. */
final class OneReplicaPerNode extends Invariant {
    @Override
    void assigned(View.AssignedSlots assigned) {
        for (List<Disk> replicaSet :
                List.of(assigned.assignment().voters(), assigned.assignment().next())) {
            if (Disk.nodes(replicaSet).stream().map(Shards::nodeOf).distinct().count()
                    < replicaSet.size()) {
                throw broken("slots " + assigned.slots() + " have two replicas on one node: "
                        + replicaSet);
            }
        }
    }
}
