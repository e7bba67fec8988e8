package io.ringkv.integration.manual;

import static io.ringkv.integration.manual.Table.code;
import static io.ringkv.integration.manual.Table.prose;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;
import io.ringkv.runtime.tls.TestCertificate;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The tables of {@code docs/reference/metrics.md}, from what a running node and coordinator serve. */
final class MetricTables {
    /** The metrics of the JVM are left out, because they differ between machines. */
    private static final Pattern METRIC =
            Pattern.compile("(?m)^# HELP (ringkv_\\w+) (.*)\n# TYPE \\1 (\\w+)\n((?:[^#].*\n)*)");

    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    private record Metric(String type, String labels, String help) {}

    private MetricTables() {}

    /** Starts a cluster in this JVM, and does everything that makes a metric appear. */
    static String all(Path dir) throws Exception {
        TestCertificate certificate = TestCertificate.make();
        List<String> tls = List.of(
                "--tls-cert=" + certificate.writeCertificate(dir.resolve("cert.pem")),
                "--tls-key=" + certificate.writeKey(dir.resolve("key.pem")));
        try (RealCluster cluster =
                RealCluster.embedded(1, new RealCluster.Options(Map.of(), tls, List.of()))) {
            RealServer node = cluster.nodes().get(0);
            try (Wire wire = node.wire()) {
                assertThat(wire.call("PUT k v").isOk()).isTrue();
                assertThat(wire.call("BACKUP SAVED").isOk()).isTrue();
            }
            return tables(scrape(node), scrape(cluster.coordinator()));
        }
    }

    private static String tables(Map<String, Metric> node, Map<String, Metric> coordinator) {
        Map<String, Metric> common = new TreeMap<>(node);
        common.keySet().retainAll(coordinator.keySet());
        node.keySet().removeAll(common.keySet());
        coordinator.keySet().removeAll(common.keySet());
        return "## Every server\n\n" + table(common)
                + "\n## Nodes\n\n" + table(node)
                + "\n## Coordinators\n\n" + table(coordinator);
    }

    private static Map<String, Metric> scrape(RealServer server) {
        HttpResponse<String> response = Http.send(server, "GET", "/metrics", "");
        assertThat(response.statusCode()).isEqualTo(200);
        Map<String, Metric> metrics = new TreeMap<>();
        for (MatchResult found : METRIC.matcher(response.body()).results().toList()) {
            metrics.put(
                    found.group(1),
                    new Metric(found.group(3), labels(found.group(4)), found.group(2)));
        }
        return metrics;
    }

    private static String labels(String samples) {
        Set<String> names = new TreeSet<>();
        LABEL.matcher(samples).results().forEach(label -> names.add(label.group(1)));
        return names.stream().map(Table::code).collect(Collectors.joining(", "));
    }

    private static String table(Map<String, Metric> metrics) {
        Table table = new Table("Metric", "Type", "Labels", "Description");
        metrics.forEach((name, metric) ->
                table.row(code(name), metric.type(), metric.labels(), prose(metric.help())));
        return table.toString();
    }
}
