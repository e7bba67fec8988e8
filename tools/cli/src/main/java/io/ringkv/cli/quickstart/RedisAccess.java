package io.ringkv.cli.quickstart;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How Redis clients reach the quickstart's cluster: the first node has a Redis port, the default one if that is free.
 *
 * @param node the first node
 * @param port its Redis port; its main port if it got none
 */
record RedisAccess(ServerProcess node, int port) {
    private static final int DEFAULT_PORT = 6379;
    private static final int PORTS_TRIED = 100;
    private static final Pattern IN_READY_LINE = Pattern.compile("Redis port ([0-9]+)");

    /** Returns the extra command-line options for this server. */
    static List<String> optionsOf(String name, IntPredicate isTaken) {
        if (!name.matches("[ns]1")) {
            return List.of();
        }
        int port = IntStream.range(DEFAULT_PORT, DEFAULT_PORT + PORTS_TRIED)
                .filter(isTaken.negate())
                .findFirst()
                .orElse(0);
        return List.of("--redis-port=" + port, "--redis-port-if-free");
    }

    static RedisAccess of(StartedServers servers, Launcher launcher) {
        ServerProcess first = servers.nodes().get(0);
        Matcher ready = IN_READY_LINE.matcher(launcher.readyLine(first.name()));
        return new RedisAccess(
                first, ready.find() ? Integer.parseInt(ready.group(1)) : first.port());
    }

    String command() {
        return port == DEFAULT_PORT ? "redis-cli" : "redis-cli -p " + port;
    }

    String explanation() {
        return port == DEFAULT_PORT
                ? node.name() + " also listens on port " + DEFAULT_PORT
                        + ", so redis-cli and other Redis clients need no address"
                : "port " + DEFAULT_PORT + " was not free; Redis clients connect to port " + port
                        + ": " + command();
    }
}
