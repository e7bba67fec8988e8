package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.output.Report;
import io.ringkv.hashing.Placement;
import io.ringkv.hashing.PlacementStats;
import io.ringkv.hashing.RingMember;
import io.ringkv.hashing.RingSettings;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** {@code kv ring}: shows each node's share of the ring, or computes the balance of a ring of any size. */
@Command(
        name = "ring",
        description = "Shows each node's share of the slots, or computes the balance of a ring.",
        footer = {
            "",
            "Example: kv ring --simulate 10",
            "This needs no server: placement is a pure function."
        })
public final class RingCommand extends InspectCommand {
    /** A load bound so high that the placement never skips a node. */
    private static final double UNBOUNDED = 1e6;

    @Option(
            names = "--simulate",
            paramLabel = "N",
            description =
                    "Compute the balance for nodes n1 to nN instead, and the share moved by one "
                            + "additional node.")
    private @Nullable Integer nodes;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Replicas of each slot, with --simulate (default: 3).")
    private @Nullable Integer replicas;

    @Override
    public Integer call() {
        if (nodes != null) {
            return simulate(nodes, replicas == null ? RingSettings.DEFAULT.replicas() : replicas);
        }
        if (replicas != null) {
            throw CommandException.usage(
                    "--replicas goes with --simulate; kv ring without it shows the cluster's "
                            + "own replica count");
        }
        return super.call();
    }

    private Integer simulate(int count, int replicas) {
        Bounds.number("--simulate", count, 1, 1000);
        Bounds.number("--replicas", replicas, 1, 100);
        Report report = new Report(
                "placements",
                List.of(
                        "placement",
                        "busiest-primary",
                        "busiest-replica",
                        "moved-by-join",
                        "ideal"));
        report.field("nodes", count).field("replicas", replicas);
        RingSettings bounded = RingSettings.DEFAULT;
        add(report, "plain", count, replicas, UNBOUNDED);
        add(report, "bounded", count, replicas, bounded.loadBound());
        write(report);
        return ExitCode.OK;
    }

    private static void add(Report report, String name, int count, int replicas, double bound) {
        RingSettings settings =
                new RingSettings(replicas, RingSettings.DEFAULT.virtualNodesPerWeight(), bound);
        Placement before = Placement.compute(members(count), settings);
        Placement after = Placement.compute(members(count + 1), settings);
        PlacementStats stats = PlacementStats.of(before);
        report.row(
                name,
                String.format(Locale.ROOT, "%.3f", stats.busiestPrimary()),
                String.format(Locale.ROOT, "%.3f", stats.busiestReplica()),
                percent(PlacementStats.moved(before, after)),
                percent(PlacementStats.idealMoved(before, after)));
    }

    private static List<RingMember> members(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> RingMember.of("n" + i))
                .toList();
    }

    @Override
    public int inspect(ClusterClient cluster) {
        View view = cluster.view();
        Reply nodeList = ViewReplies.nodes(view);
        Report report = new Report(
                "nodes",
                List.of(
                        "node",
                        "zone",
                        "weight",
                        "state",
                        "slots",
                        "of-all",
                        "coming",
                        "going",
                        "primaries",
                        "of-primaries"));
        report.field("epoch", view.epoch())
                .field("replicas", view.replicas())
                .field("virtual-nodes", view.virtualNodes());
        double totalSlots =
                nodeList.items().stream().mapToLong(RingCommand::slots).sum();
        for (int i = 0; i < view.members().size(); i++) {
            Member member = view.members().get(i);
            Item item = nodeList.items().get(i);
            long primaries = item.longField("primaries", 0);
            report.row(
                    member.id(),
                    member.zone().isEmpty() ? "-" : member.zone(),
                    member.weight(),
                    member.state().name(),
                    slots(item),
                    percent(totalSlots == 0 ? 0 : slots(item) / totalSlots),
                    item.longField("comes", 0),
                    item.longField("goes", 0),
                    primaries,
                    percent((double) primaries / SlotSet.SLOTS));
        }
        RingDrawing.of(view).forEach(report::footer);
        write(report);
        return ExitCode.OK;
    }

    private static long slots(Item item) {
        return item.longField("slots", 0);
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }
}
