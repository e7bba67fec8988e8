package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.model.cluster.ViewStatus;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A coordinator's reports about its Raft group: which member leads, which are unreachable, and the state of the cluster
 * while there is no leader.
 */
public final class CoordinatorGroup {
    /** An election of normal length is not reported. */
    private static final long ELECTION_NANOS_MAX = 2_000_000_000L;

    private final Metadata metadata;
    private final Supplier<LogGroup> group;
    private final Supplier<String> cluster;
    private long leaderLastSeenAt;
    private boolean hasSeenLeader;

    /** @param cluster returns the id of this coordinator's cluster; empty while it belongs to none */
    public CoordinatorGroup(Metadata metadata, Supplier<LogGroup> group, Supplier<String> cluster) {
        this.cluster = cluster;
        this.metadata = metadata;
        this.group = group;
    }

    public void start(long now) {
        leaderLastSeenAt = now;
    }

    public void tick(long now, LogGroup current) {
        if (current.hasLeader()) {
            leaderLastSeenAt = now;
            hasSeenLeader = true;
        }
    }

    /** Whether the group has had no leader for longer than an election takes. */
    public boolean isLeaderless(long now) {
        return !group.get().hasLeader() && now - leaderLastSeenAt > ELECTION_NANOS_MAX;
    }

    /**
     * Whether this coordinator has seen no leader since it started. Its metadata may then be outdated. A single
     * coordinator never counts as starting.
     */
    public boolean isStarting() {
        return !hasSeenLeader
                && !group.get().hasLeader()
                && group.get().members().size() > 1;
    }

    public static Reply starting() {
        return Reply.error(
                ErrorCode.STARTING,
                "this coordinator has just started and does not know the leader yet; try again, or"
                        + " ask another one");
    }

    /** Redirects a node to the leader. The reply has no address while the leader is unknown. */
    public Reply redirect() {
        Coordinator leader = group.get().remoteLeader();
        Reply reply = Reply.error(
                ErrorCode.NOT_LEADER,
                leader == null
                        ? "this coordinator knows no leader; nothing was changed. Try"
                                + " again, or ask another one"
                        : "coordinator " + leader.id()
                                + " leads; nothing was changed. Ask that one");
        return leader == null
                ? reply
                : reply.with("node", leader.id()).with("addr", leader.address());
    }

    /** Returns a record if the metadata does not name the same coordinators as the log. */
    public List<MetadataRecord> membershipRecords() {
        List<Coordinator> members = group.get().members();
        boolean same = members.equals(metadata.view().coordinators());
        return same || members.isEmpty() || !metadata.created()
                ? List.of()
                : List.of(new MetadataRecord.CoordinatorsChanged(members));
    }

    /** Returns a reason for {@code STATUS} for each unreachable coordinator. Only the leader knows them. */
    public List<Item> unreachableReasons() {
        LogGroup now = group.get();
        List<Item> reasons = new ArrayList<>();
        for (Coordinator member : now.members()) {
            if (now.unreachable().contains(member.id())) {
                reasons.add(Item.of("REASON")
                        .with("coordinator", member.id())
                        .withText("coordinator " + member.id() + " at " + member.address()
                                + " is unreachable: " + quorumSummary(now)));
            }
        }
        return reasons;
    }

    private static String quorumSummary(LogGroup group) {
        int members = group.members().size();
        int reachable = members - group.unreachable().size();
        int spare = reachable - (members / 2 + 1);
        return reachable + " of " + members + " coordinators are reachable, "
                + (spare > 0
                        ? "and " + spare + " more may fail; start it again"
                        : "which is the minimum for a majority; start it again");
    }

    /**
     * Returns the reply to {@code STATUS} without a leader, from the last view. Nodes may have died since, which only
     * the other nodes know.
     */
    public Reply statusWithoutLeader() {
        return ViewStatus.of(metadata.view(), new WithoutLeader()).with("led", "no");
    }

    private final class WithoutLeader implements ViewStatus.LocalKnowledge {
        @Override
        public boolean reaches(Member member) {
            return true;
        }

        @Override
        public boolean canServe(Assignment assignment) {
            return true;
        }

        @Override
        public @Nullable String problemOf(Member member) {
            return null;
        }

        @Override
        public int blockedSlots() {
            return 0;
        }

        @Override
        public List<Item> otherReasons() {
            View view = metadata.view();
            String names = group.get().members().stream()
                    .map(Coordinator::toString)
                    .collect(Collectors.joining(", "));
            if (cluster.get().isEmpty()) {
                return List.of(Item.of("REASON")
                        .with("forming", "yes")
                        .withText("the cluster is still forming, or this coordinator has not joined"
                                + " it yet; wait. A new cluster elects its first leader once all"
                                + " coordinators run" + (names.isEmpty() ? "" : ": " + names)));
            }
            return List.of(Item.of("REASON")
                    .withText("no majority of the " + group.get().members().size()
                            + " coordinators answers" + (names.isEmpty() ? "" : ", " + names)
                            + ": joins, failover and moves wait, and the last view is that of epoch "
                            + view.epoch()
                            + ". Start those of them that are down"));
        }
    }
}
