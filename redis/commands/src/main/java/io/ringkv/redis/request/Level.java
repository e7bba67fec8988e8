package io.ringkv.redis.request;

/** The consistency level: how many replicas must take part before the reply. */
public enum Level {
    ONE,
    QUORUM,
    ALL
}
