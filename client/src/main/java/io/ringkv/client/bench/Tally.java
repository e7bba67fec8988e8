package io.ringkv.client.bench;

import io.ringkv.protocol.ErrorCode;

/** Collects statistics on the generator's thread, and hands them to the thread that displays them. */
final class Tally {
    /** The connection broke before the reply. */
    static final String CONNECTION_LOST = ErrorCode.CONNECTION_LOST.name();
    /** The server did not reply in time, and its connection was closed. */
    static final String NO_ANSWER = "NO_ANSWER";
    /** The request was due, but its connection was still busy or disconnected when the run ended. */
    static final String NOT_SENT = "NOT_SENT";

    private Figures figures = new Figures();
    private long lastAnswerAt;

    /** @param since the time from which the latency counts */
    synchronized void answered(Operation operation, long now, long since) {
        figures.answered(operation, now - since);
        lastAnswerAt = now;
    }

    synchronized void failed(String code, long count) {
        figures.failed(code, count);
    }

    synchronized long lastAnswerAt() {
        return lastAnswerAt;
    }

    /** Returns the statistics since the last call. */
    synchronized Figures take() {
        Figures taken = figures;
        figures = new Figures();
        return taken;
    }
}
