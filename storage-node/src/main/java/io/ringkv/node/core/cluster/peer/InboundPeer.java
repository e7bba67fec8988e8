package io.ringkv.node.core.cluster.peer;

import org.jspecify.annotations.Nullable;

/**
 * A connection that another node opened to this one, after its HELLO. Only a node's newest connection carries its
 * replication stream. Messages left over from an older connection are never applied.
 */
public final class InboundPeer {
    private final String node;
    private final long incarnation;
    private final long connection;
    private long nextPosition;
    private boolean superseded;
    private byte @Nullable [] heldReplies;

    public InboundPeer(String node, long incarnation, long connection) {
        this.node = node;
        this.incarnation = incarnation;
        this.connection = connection;
    }

    public String node() {
        return node;
    }

    public long incarnation() {
        return incarnation;
    }

    public long connection() {
        return connection;
    }

    /** Returns the position with which the next message of the stream must begin. */
    public long nextPosition() {
        return nextPosition;
    }

    public void advance(long by) {
        nextPosition += by;
    }

    /** Holds an update of the reply cache until the next request, which may bring its slots in sync. */
    public void holdReplies(byte[] update) {
        heldReplies = update;
    }

    public byte @Nullable [] takeHeldReplies() {
        byte[] update = heldReplies;
        heldReplies = null;
        return update;
    }

    public boolean superseded() {
        return superseded;
    }

    void supersede() {
        superseded = true;
    }
}
