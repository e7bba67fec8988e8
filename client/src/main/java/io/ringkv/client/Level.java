package io.ringkv.client;

import java.util.Locale;

/** The consistency level: how many replicas must agree before the reply (one, a majority, or all). */
public enum Level {
    ONE,
    QUORUM,
    ALL;

    String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
