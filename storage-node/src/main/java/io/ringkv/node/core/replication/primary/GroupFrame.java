package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The parts of log entries that one turn appends to the slots of the consistency group. A replica's acknowledgement of some of them changes one
 * table of the group, and touches only the roles in which a reply waits.
 */
public final class GroupFrame {
    private final GroupRole group;
    private final List<PrimaryRole> roles;
    private int[] slots;
    private long[] sequences;

    public GroupFrame(GroupRole group, int expectedSize) {
        this.group = group;
        roles = new ArrayList<>(expectedSize);
        slots = new int[Math.max(1, expectedSize)];
        sequences = new long[slots.length];
    }

    public GroupRole group() {
        return group;
    }

    public int size() {
        return roles.size();
    }

    /** Adds the part that ends at this sequence. */
    public void add(PrimaryRole role, long sequence) {
        int size = size();
        if (size == slots.length) {
            slots = Arrays.copyOf(slots, 2 * size);
            sequences = Arrays.copyOf(sequences, 2 * size);
        }
        slots[size] = role.slotNumber();
        sequences[size] = sequence;
        roles.add(role);
    }

    /** Records that this node itself has all parts. */
    public void storedLocally() {
        raise(roles.get(0).selfIndex(), 0, size());
    }

    /**
     * Returns what counts a replica's acknowledgement of the parts that were added last.
     *
     * @param follower the replica in any slot of the group
     */
    public Peer.StreamEntry lastPartsFor(Follower follower, int count) {
        int to = size();
        return streamPosition -> acknowledged(follower, streamPosition, to - count, to);
    }

    private void acknowledged(Follower sender, long streamPosition, int from, int to) {
        if (sender.countsWithGroup()) {
            raise(sender.index(), from, to);
            return;
        }
        for (int i = from; i < to; i++) {
            for (Follower follower : roles.get(i).followers()) {
                if (follower.voter().equals(sender.voter())) {
                    follower.acknowledged(streamPosition, sequences[i]);
                }
            }
        }
    }

    private void raise(int voter, int from, int to) {
        QuorumTracker tracker = group.tracker();
        for (int i = from; i < to; i++) {
            tracker.raise(slots[i], voter, sequences[i]);
        }
        for (int i = from; i < to; i++) {
            if (tracker.isAwaited(slots[i])) {
                roles.get(i).replyToCommitted();
            }
        }
    }
}
