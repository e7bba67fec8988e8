package io.ringkv.node.core.replication.scrub;

import io.ringkv.hashing.Slots;

/** The results of slot checks so far, counted by slot and replica. */
final class CheckTally {
    private int checked;
    private int databases;
    private long match;
    private long repaired;
    private long notComparable;
    private long rows;

    /** Adds a finished slot with the results of its replicas. */
    void checked(int slot, int matches, int repairs, int notCompared) {
        if (Slots.databaseOf(slot) == 0) {
            checked++;
        } else {
            databases++;
        }
        match += matches;
        repaired += repairs;
        notComparable += notCompared;
    }

    /** Adds rows read from this node's disk. */
    void read(long rowsRead) {
        rows += rowsRead;
    }

    /** Returns the number of checked slots of database 0. */
    int checked() {
        return checked;
    }

    /** Returns the number of other databases that were checked. */
    int databases() {
        return databases;
    }

    long match() {
        return match;
    }

    long repaired() {
        return repaired;
    }

    long notComparable() {
        return notComparable;
    }

    long rows() {
        return rows;
    }
}
