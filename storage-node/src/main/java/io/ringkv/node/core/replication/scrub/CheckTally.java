package io.ringkv.node.core.replication.scrub;

/** The results of slot checks so far, counted by slot and replica. */
final class CheckTally {
    /** The checked slots of database 0. */
    int slots;
    /** The other databases that were checked. */
    int databases;

    long match;
    long repaired;
    long notComparable;
    /** The rows read from this node's disk. */
    long rows;
}
