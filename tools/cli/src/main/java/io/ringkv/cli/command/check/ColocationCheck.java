package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.client.KvException;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Names the keys and the remedy when cross-slot transactions dominate a database 0 that stays spread. */
final class ColocationCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int NODES_MAX = 16;
    private static final int PREFIXES_MAX = 5;
    private static final String FIX =
            "give the keys of each transaction a common {tag}, or move that application to one of databases 1-15;"
                    + " or give all of database 0 one primary: kv rebalance start --colocate=on";

    private ColocationCheck() {}

    /** @param note the coordinator's explanation */
    static Finding of(ClusterClient cluster, String note) {
        Request request =
                Request.builder(Verb.HOT_KEYS).option(Option.CROSS_SLOT).build();
        Map<String, Long> rates = new TreeMap<>();
        String problem = "";
        for (Servers.Server node :
                Servers.nodes(cluster).stream().limit(NODES_MAX).toList()) {
            try {
                cluster.sendChecked(request, node.address(), TIMEOUT)
                        .items()
                        .forEach(item -> rates.merge(
                                item.word(1), item.longField("per-second", 0), Long::sum));
            } catch (KvException e) {
                problem = "; " + node.name() + " did not list its key prefixes: " + e.getMessage();
            }
        }
        String prefixes = rates.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(PREFIXES_MAX)
                .map(rate -> rate.getKey() + "* (" + rate.getValue() + "/s)")
                .collect(Collectors.joining(", "));
        return new Finding(
                Finding.Level.NOTE,
                "transactions",
                note + (prefixes.isEmpty() ? "" : "; they use " + prefixes) + problem,
                FIX);
    }
}
