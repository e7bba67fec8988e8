package io.ringkv.transport;

/** What a listening port speaks. */
public enum PortKind {
    /** The text protocol or RESP, as the first byte of a connection tells. Other servers connect here too. */
    MAIN("--port"),

    /** RESP alone, inline commands included, as a standalone Redis. */
    REDIS("--redis-port"),

    /** RESP alone, as one node of a Redis Cluster. */
    REDIS_CLUSTER("--cluster-port");

    private final String option;

    PortKind(String option) {
        this.option = option;
    }

    /** Returns the option that chooses such a port, for error messages. */
    String option() {
        return option;
    }
}
