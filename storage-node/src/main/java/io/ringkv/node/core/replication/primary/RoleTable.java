package io.ringkv.node.core.replication.primary;

import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The current primary roles of this node, by slot. */
public final class RoleTable {
    private final @Nullable PrimaryRole[] bySlot = new PrimaryRole[SlotSet.SLOTS];
    private final List<Follower> newlySynced = new ArrayList<>();

    /** Includes every slot with uncommitted writes, so that a page of a scan need not visit all roles. */
    private final BitSet written = new BitSet(SlotSet.SLOTS);

    private long writes;
    private @Nullable GroupRole group;

    /** Returns null while another node is the slot's primary. */
    public @Nullable PrimaryRole of(int slot) {
        return bySlot[slot];
    }

    /** Returns the slots that have a role, in ascending order. */
    public List<Integer> slots() {
        List<Integer> slots = new ArrayList<>();
        for (int slot = 0; slot < bySlot.length; slot++) {
            if (bySlot[slot] != null) {
                slots.add(slot);
            }
        }
        return slots;
    }

    /** Returns null unless this node is the primary of a consistency group. */
    public @Nullable GroupRole group() {
        return group;
    }

    public void group(@Nullable GroupRole newGroup) {
        group = newGroup;
    }

    public void begin(PrimaryRole role) {
        bySlot[role.slotNumber()] = role;
        role.slot().counts().leaveTotals();
        markWritten(role);
    }

    /** Returns a number that rises with each write to any slot. */
    long markWritten(PrimaryRole role) {
        written.set(role.slotNumber());
        return ++writes;
    }

    /** Returns the roles whose newest writes are not committed yet, or whose recovered state is not. */
    public List<PrimaryRole> uncommitted() {
        List<PrimaryRole> uncommitted = new ArrayList<>();
        for (int slot = written.nextSetBit(0); slot >= 0; slot = written.nextSetBit(slot + 1)) {
            PrimaryRole role = bySlot[slot];
            if (role != null && role.lastSequence() > role.committed()) {
                uncommitted.add(role);
            } else {
                written.clear(slot);
            }
        }
        return uncommitted;
    }

    void end(PrimaryRole role) {
        bySlot[role.slot().number()] = null;
        role.slot().isOnlyReplica(false);
        role.slot().counts().leaveTotals();
    }

    /** Returns the list of the followers that have got in sync in this turn. */
    List<Follower> newlySynced() {
        return newlySynced;
    }
}
