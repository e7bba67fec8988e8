package io.ringkv.coordinator.log;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The settings of Ratis: small files and a short log, because the metadata is small, and no automatic shutdown after a
 * pause.
 */
final class RatisSettings {
    private static final int SNAPSHOTS_KEPT = 1;
    private static final String SEGMENT_BYTES_MAX = "1MB";
    private static final String PREALLOCATED_BYTES = "64KB";

    /**
     * The largest entry is the whole view of a rebuilt coordinator. With 1,000 nodes with long names it has 4.4 MB, and
     * up to three times as much while slots move. Ratis' default is 4 MB, and its leader steps down for a larger entry.
     */
    static final int ENTRY_BYTES_MAX = 16 << 20;

    /** The bytes that Ratis adds to an entry. */
    private static final int ENVELOPE_BYTES_MAX = 1 << 10;

    /**
     * The interval for retrying a lost member. By default it grows to five seconds, and a returning member then waits
     * for that long.
     */
    private static final String RETRY_POLICY = "10ms,10,300ms,1000000";

    private RatisSettings() {}

    static RaftProperties of(RatisLogConfig config) {
        int snapshotEntries = config.snapshotEntries();
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(config.directory().toFile()));
        GrpcConfigKeys.Server.setHost(properties, config.bindHost());
        GrpcConfigKeys.Server.setPort(properties, config.self().logPort());
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, snapshotEntries);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, SNAPSHOTS_KEPT);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, snapshotEntries);
        RaftServerConfigKeys.Log.setSegmentSizeMax(
                properties, SizeInBytes.valueOf(SEGMENT_BYTES_MAX));
        RaftServerConfigKeys.Log.setPreallocatedSize(
                properties, SizeInBytes.valueOf(PREALLOCATED_BYTES));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, RETRY_POLICY);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
                properties, SizeInBytes.valueOf(ENTRY_BYTES_MAX + ENVELOPE_BYTES_MAX));
        RaftServerConfigKeys.Log.setWriteBufferSize(
                properties, SizeInBytes.valueOf(ENTRY_BYTES_MAX + 2 * ENVELOPE_BYTES_MAX));
        elections(properties, config.initialMembers().size() == 1);
        // The default, three election timeouts, is too short for a new member on a busy machine.
        // The failure must still arrive within the five seconds that kv waits.
        RaftServerConfigKeys.setStagingTimeout(properties, millis(4_000));
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(1, TimeUnit.DAYS));
        return properties;
    }

    /**
     * Sets the election timeouts. A new leader is elected within 2 s of the old one's death. One timeout detects the
     * death, and a second one is needed after a split vote. A single member elects itself and need not wait for others.
     */
    private static void elections(RaftProperties properties, boolean alone) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(400));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(800));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(alone ? 20 : 200));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(alone ? 40 : 600));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, millis(1_000));
    }

    private static TimeDuration millis(long count) {
        return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
    }
}
