package io.ringkv.node.core.config;

/** The cluster rejects this node. The process exits with the coordinator's message. */
public final class RefusedByCluster extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RefusedByCluster(String why) {
        super(why);
    }
}
