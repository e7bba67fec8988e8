package io.ringkv.node.core.service.scan;

import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** A primary's part of {@code WAIT}: it counts the followers that have all its writes so far, in the slot with the fewest. */
final class ReplicaWaits {
    private static final Reply TERM_ENDED =
            Reply.error(ErrorCode.STALE_EPOCH, "slots are changing their primaries; try again");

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

    private static final class Wait {
        /** Only the slots that lack a follower can still improve the count. */
        final List<Target> lagging = new ArrayList<>();

        final long wanted;
        final long deadline;
        final Consumer<Reply> onReply;
        long fewestOfOthers = Long.MAX_VALUE;

        /** The targets before this one have enough followers. */
        int next;

        Wait(long wanted, long deadline, Consumer<Reply> onReply) {
            this.wanted = wanted;
            this.deadline = deadline;
            this.onReply = onReply;
        }

        boolean tryReply(long now) {
            while (next < lagging.size() && lagging.get(next).replicas() >= wanted) {
                next++;
            }
            if (next < lagging.size() && lagging.get(next).role.hasEnded()) {
                onReply.accept(TERM_ENDED);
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

    private final List<Wait> waits = new ArrayList<>();

    void add(Collection<PrimaryRole> roles, long wanted, long deadline, Consumer<Reply> onReply) {
        Wait wait = new Wait(wanted, deadline, onReply);
        for (PrimaryRole role : roles) {
            Target target = new Target(role, role.lastSequence());
            int replicas = target.replicas();
            if (replicas < wanted && replicas < role.followers().size()) {
                wait.lagging.add(target);
            } else {
                wait.fewestOfOthers = Math.min(wait.fewestOfOthers, replicas);
            }
        }
        waits.add(wait);
    }

    void endTurn(long now) {
        if (!waits.isEmpty()) {
            waits.removeIf(wait -> wait.tryReply(now));
        }
    }
}
