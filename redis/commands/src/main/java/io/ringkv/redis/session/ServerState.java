package io.ringkv.redis.session;

/** What the connections of one server process share besides the data. Thread-safe. */
public final class ServerState {
    private final AclLog aclLog = new AclLog();
    private final LatencyMonitor latency = new LatencyMonitor();
    private volatile NodeReport atReset = NodeReport.EMPTY;

    public AclLog aclLog() {
        return aclLog;
    }

    public LatencyMonitor latency() {
        return latency;
    }

    /** Returns the counters at the last {@code CONFIG RESETSTAT}. They keep counting, because metrics must not fall. */
    public NodeReport atReset() {
        return atReset;
    }

    public void resetStatistics(NodeReport current) {
        atReset = current;
        aclLog.resetCounts();
    }
}
