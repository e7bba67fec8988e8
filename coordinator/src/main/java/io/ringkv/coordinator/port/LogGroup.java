package io.ringkv.coordinator.port;

import io.ringkv.protocol.view.Coordinator;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * The members of the log, as one of them sees them at this moment.
 *
 * @param self the id of that member
 * @param leader the id of the leading member; empty while none is known
 * @param members sorted by id; empty while they are unknown
 * @param unreachable ids of members from which the leader has not heard recently; only the leader knows them
 * @param disks the names of the data directories of the members and of this one, by id, for those that have a name
 */
public record LogGroup(
        String self,
        String leader,
        List<Coordinator> members,
        List<String> unreachable,
        Map<String, String> disks) {
    public LogGroup {
        members = List.copyOf(members);
        // A leader elected during the removal of a member keeps tracking it, although it is no
        // member any more.
        List<String> ids = members.stream().map(Coordinator::id).toList();
        unreachable = unreachable.stream().filter(ids::contains).toList();
        disks = Map.copyOf(disks);
    }

    /** For initial members of the log, which have no disk names. */
    public LogGroup(
            String self, String leader, List<Coordinator> members, List<String> unreachable) {
        this(self, leader, members, unreachable, Map.of());
    }

    /** Returns a member's disk name; empty for an initial member of the log. */
    public String disk(String id) {
        return disks.getOrDefault(id, "");
    }

    /** Returns the leader if it is another member and its address is known. */
    public @Nullable Coordinator remoteLeader() {
        for (Coordinator member : members) {
            if (member.id().equals(leader) && !leader.equals(self)) {
                return member;
            }
        }
        return null;
    }

    public boolean hasLeader() {
        return !leader.isEmpty();
    }
}
