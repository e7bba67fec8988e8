package io.ringkv.client.quickstart;

import java.util.List;

/**
 * How {@code redis-cli} reaches the quickstart's cluster: the first node listens on the default Redis port if that is
 * free.
 *
 * @param node the first node
 * @param hasDefaultPort whether it got that port
 */
record RedisAccess(ServerProcess node, boolean hasDefaultPort) {
    private static final int DEFAULT_PORT = 6379;

    /** Returns the extra command-line options for this server. */
    static List<String> optionsOf(String name) {
        return name.matches("[ns]1") && !Ports.acceptsConnections(DEFAULT_PORT)
                ? List.of("--redis-port=" + DEFAULT_PORT, "--redis-port-if-free")
                : List.of();
    }

    static RedisAccess of(StartedServers servers, Launcher launcher) {
        ServerProcess first = servers.nodes().get(0);
        return new RedisAccess(
                first, launcher.readyLine(first.name()).contains("Redis port " + DEFAULT_PORT));
    }

    String command() {
        return hasDefaultPort ? "redis-cli" : "redis-cli -p " + node.port();
    }

    String explanation() {
        return hasDefaultPort
                ? node.name() + " also listens on port " + DEFAULT_PORT
                        + ", so redis-cli and other Redis clients need no address"
                : "port " + DEFAULT_PORT + " was not free; Redis clients connect to any node: "
                        + command();
    }
}
