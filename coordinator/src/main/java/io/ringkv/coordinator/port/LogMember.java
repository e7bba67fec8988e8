package io.ringkv.coordinator.port;

import io.ringkv.model.cluster.Port;
import io.ringkv.protocol.view.Coordinator;

/**
 * A member of the log: the coordinator and its port for the log's own protocol, on the same host.
 *
 * @param disk the name of its directory, for a member that joined an existing log; empty for the initial members
 */
public record LogMember(Coordinator coordinator, int logPort, String disk) {
    /** Ids never have this character. */
    private static final char DISK_SEPARATOR = '~';

    /** Creates an initial member of the log. */
    public LogMember(Coordinator coordinator, int logPort) {
        this(coordinator, logPort, "");
    }

    public String id() {
        return coordinator.id();
    }

    public LogMember withDisk(String newDisk) {
        return new LogMember(coordinator, logPort, newDisk);
    }

    /**
     * Returns the id of this member in the log. It includes the disk, because one directory does not know the votes and
     * acknowledgements of another. A directory that replaces another one under the same id is a new member.
     */
    public String memberId() {
        return disk.isEmpty() ? id() : id() + DISK_SEPARATOR + disk;
    }

    /** Returns the coordinator's id in a member id. */
    public static String idOf(String memberId) {
        int separator = memberId.indexOf(DISK_SEPARATOR);
        return separator < 0 ? memberId : memberId.substring(0, separator);
    }

    /** Returns the disk name in a member id; empty for an initial member of the log. */
    public static String diskOf(String memberId) {
        return memberId.substring(Math.min(memberId.length(), idOf(memberId).length() + 1));
    }

    /** Returns {@code host:port}, with an IPv6 host in brackets. */
    public String logAddress() {
        return new Coordinator(coordinator.id(), coordinator.host(), logPort).address();
    }

    /** Returns this member as the argument of {@code kv coordinators add}. */
    public String asArgument() {
        boolean isDefault = logPort == coordinator.port() + Port.LOG_OFFSET;
        return id() + "=" + coordinator.address() + (isDefault ? "" : "/" + logPort);
    }
}
