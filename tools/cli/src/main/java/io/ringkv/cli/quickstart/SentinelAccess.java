package io.ringkv.cli.quickstart;

import java.util.List;

/** The Sentinel ports of the quickstart: the usual one for the first node, and the following ones for the others, if free. */
final class SentinelAccess {

    private static final int FIRST_PORT = 26_379;
    private static final int REPLICA_PORT_OFFSET = 1_000;

    private SentinelAccess() {}

    /** Returns 0 for a server that is not one of the numbered nodes. */
    private static int portOf(String name) {
        return name.matches("[ns][1-9][0-9]{0,2}")
                ? FIRST_PORT + Integer.parseInt(name.substring(1)) - 1
                : 0;
    }

    /** Returns the extra command-line options for this server. */
    static List<String> optionsOf(String name) {
        int port = portOf(name);
        int replicaPort = port + REPLICA_PORT_OFFSET;
        return port == 0 || Ports.acceptsConnections(port)
                ? List.of()
                : List.of(
                        "--sentinel-port=" + port,
                        "--replica-port="
                                + (Ports.acceptsConnections(replicaPort) ? 0 : replicaPort),
                        "--sentinel-port-if-free");
    }

    static String explanation(StartedServers servers, Launcher launcher) {
        List<Integer> ports = servers.nodes().stream()
                .map(ServerProcess::name)
                .filter(name -> launcher.readyLine(name).contains("Sentinel port " + portOf(name)))
                .map(SentinelAccess::portOf)
                .toList();
        return ports.isEmpty()
                ? "no Sentinel port from " + FIRST_PORT + " on was free"
                : "Sentinel clients find mymaster on ports " + ports;
    }
}
