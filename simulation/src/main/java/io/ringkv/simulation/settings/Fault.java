package io.ringkv.simulation.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The kinds of faults in a run. Each kind has its own rate and its own random stream. */
public enum Fault {
    /** A connection breaks, and the messages in flight are lost. */
    CONNECTION(2, 20),
    /** Messages from one machine to some others are held back, in one direction or both. */
    CUT(4, 30),
    /**
     * Two machines cannot reach each other, and one of them cannot reach the coordinator either. Other machines reach
     * both.
     */
    APART(6, 30),
    /** A machine is partitioned from all others. Later a second machine joins its side, and may be killed there. */
    SPLIT(6, 30),
    /** A node is killed with kill -9. */
    CRASH(6, 40),
    /** A node shuts down gracefully, and hands off its slots. */
    STOP(12, 60),
    /** A node's process is paused. */
    PAUSE(6, 40),
    /** A call to a node's disk blocks. */
    HANG(12, 60),
    /** A node's disk is nearly full for a while. */
    FULL_DISK(12, 60),
    /** A sync fails, which terminates the node. Unsynced writes may be lost. */
    SYNC_ERROR(15, 80),
    /** A machine loses its power and its unsynced writes. */
    POWER(10, 50),
    /** All machines lose their power. */
    ALL_POWER(20, 80),
    /** A node's disk is replaced by an empty one. */
    WIPE(20, 100),
    /** The disks of a majority are wiped, and an operator accepts the loss. */
    WIPE_MAJORITY(20, 80),
    /** An older copy of a disk is restored. */
    OLD_COPY(20, 80),
    /** The coordinator is killed with kill -9. */
    COORDINATOR(10, 50),
    /** The coordinator loses its disk, and is rebuilt from the nodes. */
    COORDINATOR_DISK(15, 60),
    /** The leader of the metadata log is deposed. */
    LEADER(5, 40),
    /** One more node joins. */
    GROW(15, 80),
    /** A node is drained, and the drain is cancelled later. */
    DRAIN(10, 60),
    /** The replica count grows, or shrinks again. */
    COPIES(20, 80),
    /** Slot moves are paused or cancelled, throttled, and resumed. */
    STEER(10, 60),
    /** A node is stopped, and returns with another weight and zone. */
    RELOCATE(20, 80),
    /** Appends to the metadata log fail, get lost, or are committed late or twice. */
    APPEND(0, 0),
    /** One of several coordinators is cut off from others, or is paused. */
    COORDINATOR_CUT(4, 30),
    /** One of several coordinators is removed, and added again with an empty directory. */
    COORDINATOR_MEMBERS(8, 40),
    /** A node is removed, by force if its disk is lost, and rejoins with an empty disk. */
    REMOVE(20, 80),
    /** A node is killed, and returns with another number of shards. In such a run, nodes also begin with several. */
    RESHARD(8, 40),
    /** Database 0 is colocated at the start, and an operator changes that setting now and then. */
    COLOCATE(8, 80);

    final int fromSeconds;
    final int toSeconds;

    /** @param fromSeconds the shortest mean time between two faults; 0 for a fault that does not depend on time */
    Fault(int fromSeconds, int toSeconds) {
        this.fromSeconds = fromSeconds;
        this.toSeconds = toSeconds;
    }

    /** Whether the fault changes the replica sets of many slots, one after the other. */
    boolean movesData() {
        return switch (this) {
            case GROW, DRAIN, COPIES, STEER -> true;
            default -> false;
        };
    }

    /**
     * Whether the fault happens in few runs. It is drawn from a separate random stream, so that seeds without it keep
     * producing the same runs.
     */
    boolean isRare() {
        return this == APART
                || this == SPLIT
                || this == RELOCATE
                || this == REMOVE
                || this == RESHARD
                || this == COLOCATE;
    }

    /** Whether the fault needs several coordinators. */
    boolean needsCoordinatorGroup() {
        return this == COORDINATOR_CUT || this == COORDINATOR_MEMBERS;
    }

    /** Returns the name as users write it: {@code full-disk}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Throws IllegalArgumentException if no fault has this name. */
    public static Fault named(String word) {
        return Arrays.stream(values())
                .filter(fault -> fault.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no fault '" + word
                        + "' for --faults; choose from " + List.of(values())));
    }
}
