package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.Sizes;
import io.ringkv.client.KvException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code kv stats}: shows a summary, or all counters of every node. */
@Command(
        name = "stats",
        description = {
            "Shows the keys, memory and disk space of the cluster and of each node.",
            "With --output, or in a pipe, shows all counters: reads, writes and many others."
        })
public final class StatsCommand extends InspectCommand {
    private static final Request PROCESS_INFO =
            Request.builder(Verb.INFO).argument("process").build();
    private static final String MEMORY = "memory-resident";

    /** The totals of the whole cluster. A key counts once, at its primary. */
    private static final List<Map.Entry<String, String>> TOTALS = List.of(
            Map.entry("keys", "keys-primary"),
            Map.entry("bytes-on-disk", "bytes-on-disk"),
            Map.entry("writes", "writes"),
            Map.entry("reads", "reads"));

    @Override
    public int inspect(ClusterClient cluster) {
        Map<String, Map<String, Object>> byNode = new LinkedHashMap<>();
        List<String> columns = new ArrayList<>(List.of("node"));
        List<Servers.Server> members = Servers.nodes(cluster);
        for (Servers.Server member : members) {
            try {
                Reply reply = cluster.sendChecked(Request.of(Verb.STATS), member.address());
                Map<String, Object> counters = counters(reply, columns);
                if (options().isForPerson()) {
                    counters.putAll(
                            counters(cluster.send(PROCESS_INFO, member.address()), columns));
                }
                byNode.put(member.name(), counters);
            } catch (KvException e) {
                warn(FailureMessage.text(e, "the other nodes are shown"));
            }
        }
        if (byNode.isEmpty()) {
            throw Servers.noneAnswered();
        }
        write(
                options().isForPerson()
                        ? summary(byNode, members.size())
                        : allCounters(byNode, columns));
        return byNode.size() == members.size() ? ExitCode.OK : ExitCode.CANNOT_CONNECT;
    }

    private static Report summary(Map<String, Map<String, Object>> byNode, int members) {
        Report report =
                new Report("nodes", List.of("node", "keys", "as-primary", "memory", "disk"));
        report.field("nodes", byNode.size() + (byNode.size() < members ? "/" + members : ""))
                .field("keys", total(byNode, "keys-primary"))
                .field("keys-per-node", total(byNode, "keys") / byNode.size());
        // Only Linux reports the resident memory.
        if (total(byNode, MEMORY) > 0) {
            report.field("memory", Sizes.text(total(byNode, MEMORY)));
        }
        report.field("disk", Sizes.text(total(byNode, "bytes-on-disk")));
        byNode.forEach((node, counters) -> report.row(
                node,
                counters.getOrDefault("keys", "-"),
                counters.getOrDefault("keys-primary", "-"),
                size(counters, MEMORY),
                size(counters, "bytes-on-disk")));
        return report.footer("see all counters with: kv stats --output=table");
    }

    private static String size(Map<String, Object> counters, String name) {
        return counters.get(name) instanceof Long bytes ? Sizes.text(bytes) : "-";
    }

    private Report allCounters(Map<String, Map<String, Object>> byNode, List<String> columns) {
        Report report = report(byNode, columns);
        for (Map.Entry<String, String> total : TOTALS) {
            if (columns.contains(total.getValue())) {
                report.field(total.getKey(), total(byNode, total.getValue()));
            }
        }
        return format() == OutputFormat.table ? report.transposed("counter") : report;
    }

    private static long total(Map<String, Map<String, Object>> byNode, String counter) {
        return byNode.values().stream()
                .map(counters -> counters.get(counter))
                .mapToLong(value -> value instanceof Number number ? number.longValue() : 0)
                .sum();
    }

    private static Map<String, Object> counters(Reply reply, List<String> columns) {
        Map<String, Object> counters = new LinkedHashMap<>();
        for (Item item : reply.items()) {
            String name = item.word(0);
            if (!name.equals("node")) {
                counters.put(name, Report.cell(item.word(1)));
                if (!columns.contains(name)) {
                    columns.add(name);
                }
            }
        }
        return counters;
    }

    private static Report report(Map<String, Map<String, Object>> byNode, List<String> columns) {
        Report report = new Report("nodes", columns);
        byNode.forEach((node, counters) -> {
            Object[] cells = new Object[columns.size()];
            cells[0] = node;
            for (int i = 1; i < cells.length; i++) {
                cells[i] = counters.getOrDefault(columns.get(i), "-");
            }
            report.row(cells);
        });
        return report;
    }
}
