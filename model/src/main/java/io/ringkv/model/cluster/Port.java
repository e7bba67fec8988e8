package io.ringkv.model.cluster;

/** TCP port numbers: validation, and the default ports that are derived from a process's main port. */
public final class Port {
    public static final int MAX = 65_535;

    /** Offset of the default metadata log port from the port of its coordinator. */
    public static final int LOG_OFFSET = 1_000;

    /** Offset of the default coordinator port from the node's port, in a process with both roles. */
    public static final int COORDINATOR_OFFSET = 100;

    /** Offset of a node's default Redis Cluster port from its main port; subtracted if the sum is not a port. */
    private static final int CLUSTER_PORT_OFFSET = 10_000;

    /** Offset of a process's default HTTP port from its main port; subtracted if the sum is not a port. */
    private static final int HTTP_OFFSET = 2_000;

    private static final int DIGITS_MAX = 5;

    private Port() {}

    /** True for a port that a process may listen on: 1 to {@link #MAX}. */
    public static boolean isPort(String word) {
        if (word.isEmpty()
                || word.length() > DIGITS_MAX
                || !word.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return false;
        }
        return isPort(Integer.parseInt(word));
    }

    /** Returns the default port for Redis Cluster clients, given the node's main port. */
    public static int forClusterClients(int port) {
        return isPort(port + CLUSTER_PORT_OFFSET)
                ? port + CLUSTER_PORT_OFFSET
                : port - CLUSTER_PORT_OFFSET;
    }

    /** Returns the default HTTP port, given the process's main port. */
    public static int forHttp(int port) {
        return isPort(port + HTTP_OFFSET) ? port + HTTP_OFFSET : port - HTTP_OFFSET;
    }

    public static boolean isPort(int number) {
        return number >= 1 && number <= MAX;
    }
}
