package io.ringkv.cli.bench;

import io.ringkv.protocol.ErrorCode;

/** Collects statistics on the generator's thread, and hands them to the thread that displays them. */
final class StatsCollector {
    /** The connection broke before the reply. */
    static final String CONNECTION_LOST = ErrorCode.CONNECTION_LOST.name();
    /** The server did not reply in time, and its connection was closed. */
    static final String NO_ANSWER = "NO_ANSWER";
    /** The request was due, but its connection was still busy or disconnected when the run ended. */
    static final String NOT_SENT = "NOT_SENT";

    private LoadStats stats = new LoadStats();
    private long lastReplyAt;

    /** @param since the time from which the latency counts */
    synchronized void recordLatency(Operation operation, long now, long since) {
        stats.recordLatency(operation, now - since);
        lastReplyAt = now;
    }

    synchronized void failed(String code, long count) {
        stats.failed(code, count);
    }

    synchronized long lastReplyAt() {
        return lastReplyAt;
    }

    /** Returns the statistics since the last call. */
    synchronized LoadStats take() {
        LoadStats taken = stats;
        stats = new LoadStats();
        return taken;
    }
}
