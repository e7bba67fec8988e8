package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.Sizes;
import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;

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
    private static final Map<String, String> TOTALS = totals();

    private static Map<String, String> totals() {
        Map<String, String> totals = new LinkedHashMap<>();
        totals.put("keys", "keys-primary");
        totals.put("bytes-on-disk", "bytes-on-disk");
        totals.put("writes", "writes");
        totals.put("reads", "reads");
        return totals;
    }

    @Override
    public int inspect(ClusterClient cluster) {
        Map<String, Map<String, Object>> byNode = new LinkedHashMap<>();
        List<String> columns = new ArrayList<>(List.of("node"));
        List<Member> members = Servers.members(cluster.view());
        for (Member member : members) {
            try {
                Address address = new Address(member.host(), member.port());
                Reply reply =
                        ClusterClient.throwIfError(cluster.send(Request.of(Verb.STATS), address));
                Map<String, Object> counters = counters(reply, columns);
                if (options().isForPerson()) {
                    counters.putAll(counters(cluster.send(PROCESS_INFO, address), columns));
                }
                byNode.put(member.id(), counters);
            } catch (KvException e) {
                warn(FailureMessage.text(e, "the other nodes are shown"));
            }
        }
        if (byNode.isEmpty()) {
            throw new CommandException(
                    ExitCode.CANNOT_CONNECT, "no node answered; list the nodes with: kv nodes");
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
        TOTALS.forEach((name, counter) -> {
            if (columns.contains(counter)) {
                report.field(name, total(byNode, counter));
            }
        });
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
