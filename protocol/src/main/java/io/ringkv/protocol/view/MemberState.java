package io.ringkv.protocol.view;

/**
 * The state of a node as the coordinators see it. JOINING becomes UP with the first heartbeat. UP becomes DOWN when
 * heartbeats stop, and DOWN becomes UP when the node registers again. An operator causes DRAINING and REMOVED.
 */
public enum MemberState {
    /** The node has registered, but has not yet responded at its advertised address. */
    JOINING,
    /** A heartbeat of the node was received within the node timeout. */
    UP,
    /** The node is unreachable, but is still in the replica sets of its slots. */
    DOWN,
    /** The node is UP, and its slots are moving to other nodes so that it can leave. */
    DRAINING,
    /** The node is in no replica set. If it rejoins, it starts empty. */
    REMOVED;

    /** Whether the node is alive and serves its slots. */
    public boolean isUp() {
        return this == UP || this == DRAINING;
    }
}
