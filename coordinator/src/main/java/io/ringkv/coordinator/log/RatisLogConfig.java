package io.ringkv.coordinator.log;

import io.ringkv.coordinator.port.LogMember;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;

/**
 * The directory and address of a member of the log, and the log's initial members.
 *
 * @param dataDir the coordinator's data directory, for messages
 * @param bindHost the host on which the log's port listens
 * @param initialMembers the first members of a new log, this one included; empty for a member that joins an existing log
 * @param groupId the id of the existing or new log; a directory with a log has its own
 * @param secret the cluster's secret, from which the TLS certificates of the log's traffic derive; empty
 *     for plaintext, during the upgrade of coordinators that had none
 * @param snapshotEntries number of entries after which a snapshot replaces the log
 */
public record RatisLogConfig(
        Path dataDir,
        LogMember self,
        String bindHost,
        List<LogMember> initialMembers,
        @Nullable String groupId,
        String secret,
        int snapshotEntries) {
    public RatisLogConfig {
        initialMembers = List.copyOf(initialMembers);
    }

    /** Returns the directory of the log itself. */
    public Path directory() {
        return directoryIn(dataDir);
    }

    /** Returns the log's directory in a coordinator's data directory. */
    public static Path directoryIn(Path dataDir) {
        return dataDir.resolve("log");
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return self + " in " + dataDir;
    }
}
