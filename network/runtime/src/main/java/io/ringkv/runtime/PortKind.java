package io.ringkv.runtime;

/** The protocols that a listening port accepts. */
public enum PortKind {
    /** The text protocol or RESP, detected from the first byte of a connection. Other servers connect here too. */
    MAIN("--port"),

    /** Only RESP, inline commands included, as a standalone Redis. */
    REDIS("--redis-port"),

    /** Like {@link #REDIS}, but it refuses {@code CLUSTER}, so that no client switches to cluster mode. */
    REDIS_WITHOUT_CLUSTER("--redis-port"),

    /** Only RESP, as one node of a Redis Cluster. */
    REDIS_CLUSTER("--cluster-port"),

    /** Like {@link #REDIS_WITHOUT_CLUSTER}, but it reports the role of a replica, which Sentinel clients check. */
    REPLICA("--replica-port"),

    /** Only RESP, with the commands of a Redis Sentinel. */
    SENTINEL("--sentinel-port");

    private final String option;

    PortKind(String option) {
        this.option = option;
    }

    /** Returns the option that chooses such a port, for error messages. */
    String option() {
        return option;
    }
}
