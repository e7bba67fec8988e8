package io.ringkv.coordinator.core.metadata;

import io.ringkv.hashing.RingMember;
import io.ringkv.hashing.Shards;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The desired placement: the nodes on which data belongs, and how it moves there, as operators and the cluster have
 * decided. {@code Moves} changes the replica sets of slots step by step to match it.
 *
 * @param members the members on the ring, by id
 * @param replicas the number of replicas of each slot, if there are enough nodes
 * @param leaving nodes whose data moves to others, with all their shards
 * @param bytesPerSecond each node's rate limit for slot transfers to new replicas; 0 for no limit
 * @param primaryRegion the region whose replicas are the preferred primaries; empty for none
 */
public record Target(
        List<RingMember> members,
        int replicas,
        Map<String, Leaving> leaving,
        Mode mode,
        long bytesPerSecond,
        String primaryRegion,
        Colocation colocation) {
    /** The next step for a member when all its data has moved away. */
    public enum Leaving {
        /** It stays a member until an operator stops or removes it. */
        DRAINS,
        /** It is removed. */
        GOES
    }

    /** Whether data moves. */
    public enum Mode {
        RUNNING,
        /** Moves in progress wait. */
        PAUSED,
        /** Moves in progress are abandoned, and replica sets stay as they are. */
        CANCELLED
    }

    /** The target before the cluster has formed. */
    public static final Target NONE =
            new Target(List.of(), 0, new TreeMap<>(), Mode.RUNNING, 0, "", Colocation.OFF);

    public Target {
        members = List.copyOf(members);
        leaving = Collections.unmodifiableMap(new TreeMap<>(leaving));
    }

    public static List<RingMember> ringMembers(List<Member> members) {
        return members.stream()
                .map(m -> new RingMember(m.id(), m.weight(), m.zone()))
                .toList();
    }

    /**
     * Returns the target that a view implies. Data belongs on all members that hold some, except on those that leave.
     */
    static Target of(View view) {
        List<Member> holders = view.members().stream()
                .filter(member -> member.state() != MemberState.DRAINING)
                .filter(member -> view.assignedSlots().stream()
                        .anyMatch(assigned -> assigned.assignment().voter(member.id()) != null))
                .toList();
        Map<String, Target.Leaving> leaving = new LinkedHashMap<>();
        view.members().stream()
                .filter(member -> member.state() == MemberState.DRAINING)
                .forEach(member -> leaving.put(member.node(), Target.Leaving.DRAINS));
        return new Target(
                ringMembers(holders),
                view.replicas(),
                leaving,
                Target.Mode.RUNNING,
                0,
                "",
                view.group().isOpen()
                                || holders.size() > 1
                                        && !ColocatedSlots.of(view).isEmpty()
                        ? Colocation.ON
                        : Colocation.OFF);
    }

    public boolean isOnRing(String id) {
        return members.stream().anyMatch(member -> member.id().equals(id));
    }

    /** Whether the node of this shard is leaving. */
    public boolean isLeaving(String id) {
        return leaving.containsKey(Shards.nodeOf(id));
    }

    public Target withMembers(List<RingMember> newMembers) {
        return new Target(
                newMembers, replicas, leaving, mode, bytesPerSecond, primaryRegion, colocation);
    }

    public Target withReplicas(int newReplicas) {
        return new Target(
                members, newReplicas, leaving, mode, bytesPerSecond, primaryRegion, colocation);
    }

    public Target withMode(Mode newMode) {
        return new Target(
                members, replicas, leaving, newMode, bytesPerSecond, primaryRegion, colocation);
    }

    public Target withBytesPerSecond(long rate) {
        return new Target(members, replicas, leaving, mode, rate, primaryRegion, colocation);
    }

    public Target withPrimaryRegion(String region) {
        return new Target(members, replicas, leaving, mode, bytesPerSecond, region, colocation);
    }

    public Target withColocation(Colocation newColocation) {
        return new Target(
                members, replicas, leaving, mode, bytesPerSecond, primaryRegion, newColocation);
    }

    /** Removes all shards of the node from the ring. */
    public Target withLeaving(String id, Leaving kind) {
        Map<String, Leaving> more = new TreeMap<>(leaving);
        more.put(id, kind);
        List<RingMember> others = new ArrayList<>(members);
        others.removeIf(member -> Shards.sameNode(member.id(), id));
        return new Target(others, replicas, more, mode, bytesPerSecond, primaryRegion, colocation);
    }

    /** Cancels the member's leaving. */
    public Target withoutLeaving(String id) {
        Map<String, Leaving> fewer = new TreeMap<>(leaving);
        fewer.remove(id);
        return new Target(
                members, replicas, fewer, mode, bytesPerSecond, primaryRegion, colocation);
    }

    /** Encodes the target as space-separated words of one log line. */
    String encode() {
        StringBuilder text = new StringBuilder()
                .append(replicas)
                .append(' ')
                .append(mode)
                .append(' ')
                .append(bytesPerSecond);
        for (RingMember member : members) {
            text.append(" +").append(member.id()).append(' ').append(member.weight());
            text.append(" =").append(member.zone());
        }
        leaving.forEach((id, kind) -> text.append(" -").append(id).append(' ').append(kind));

        if (!colocation.equals(Colocation.OFF)) {
            text.append(" %").append(colocation.state()).append(' ').append(colocation.reversals());
        }
        return (primaryRegion.isEmpty() ? text : text.append(" @").append(primaryRegion))
                .toString();
    }

    /**
     * Decodes a target.
     *
     * @throws IllegalArgumentException if the rest of the line is not a target
     */
    static Target decode(RecordLine line) {
        int replicas = line.number();
        Mode mode = Mode.valueOf(line.word());
        long rate = line.longNumber();
        List<RingMember> members = new ArrayList<>();
        Map<String, Leaving> leaving = new TreeMap<>();
        String primaryRegion = "";
        Colocation colocation = Colocation.OFF;
        while (line.hasMore()) {
            String word = line.word();
            if (word.startsWith("+")) {
                members.add(new RingMember(word.substring(1), line.number(), line.prefixed("=")));
            } else if (word.startsWith("-")) {
                leaving.put(word.substring(1), Leaving.valueOf(line.word()));
            } else if (word.startsWith("@")) {
                primaryRegion = word.substring(1);
            } else if (word.startsWith("&") || word.startsWith("%")) {
                colocation =
                        new Colocation(Colocation.State.valueOf(word.substring(1)), line.number());
            } else {
                throw line.malformed();
            }
        }
        return new Target(members, replicas, leaving, mode, rate, primaryRegion, colocation);
    }
}
