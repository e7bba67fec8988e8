package io.ringkv.cli.bench;

import java.util.Locale;

/** The two kinds of requests, whose latencies are recorded separately. */
public enum Operation {
    READ,
    WRITE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
