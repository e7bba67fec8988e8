package io.ringkv.node.core.service.scan;

import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.protocol.Reply;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A primary's part of {@code WAIT}: it counts the followers that have all its writes so far, in the slot with the fewest. */
final class ReplicaWait {

    private record Target(PrimaryRole role, long sequence) {
        int replicas() {
            int count = 0;
            for (Follower follower : role.followers()) {
                boolean hasAll = follower.syncPeriod() != 0 && follower.matchSequence() >= sequence;
                count += hasAll && follower.isVoter() && follower.reachable() ? 1 : 0;
            }
            return count;
        }
    }

    /** Only the slots that lack a follower can still improve the count. */
    private final List<Target> lagging = new ArrayList<>();

    private final long wanted;
    private final long deadline;
    private final Consumer<Reply> onReply;
    private long fewestOfOthers = Long.MAX_VALUE;

    /** The targets before this one have enough followers. */
    private int next;

    ReplicaWait(List<PrimaryRole> roles, long wanted, long deadline, Consumer<Reply> onReply) {
        this.wanted = wanted;
        this.deadline = deadline;
        this.onReply = onReply;
        for (PrimaryRole role : roles) {
            Target target = new Target(role, role.lastSequence());
            int replicas = target.replicas();
            if (replicas < wanted && replicas < role.followers().size()) {
                lagging.add(target);
            } else {
                fewestOfOthers = Math.min(fewestOfOthers, replicas);
            }
        }
    }

    boolean tryReply(long now) {
        while (next < lagging.size() && lagging.get(next).replicas() >= wanted) {
            next++;
        }
        if (next < lagging.size() && lagging.get(next).role.hasEnded()) {
            onReply.accept(MultiSlotReadBarrier.VIEW_CHANGED);
            return true;
        }
        if (now < deadline && (next < lagging.size() || fewestOfOthers < wanted)) {
            return false;
        }
        onReply.accept(Reply.ok()
                .with(
                        SyncWaits.REPLICAS_FIELD,
                        lagging.stream()
                                .mapToLong(Target::replicas)
                                .reduce(fewestOfOthers, Math::min)));
        return true;
    }
}
