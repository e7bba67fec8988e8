package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.KvException;
import io.ringkv.client.core.Health;
import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import picocli.CommandLine.Command;

import java.time.Duration;
import java.util.List;

/** {@code kv status}: shows the cluster's health in one word, with its reasons and an exit code for scripts. */
@Command(
        name = "status",
        description =
                "Says whether the cluster is healthy (exit 0), degraded (1) or unavailable (2), and why.")
public final class StatusCommand extends InspectCommand {
    private static final Duration NODE_TIMEOUT = Duration.ofMillis(500);

    @Override
    public int inspect(ClusterClient cluster) {
        CoordinatorStatus coordinator = CoordinatorStatus.fetch(cluster);
        Reply reply = coordinator.status();
        Health health = Health.of(reply);
        Report report = new Report("reasons", List.of("health", "about", "why"));
        Fields fields = reply.fields();
        for (int i = 0; i < fields.size(); i++) {
            report.field(fields.name(i), Report.cell(fields.value(i)));
        }
        for (Item item : reply.items()) {
            String node = item.field("node");
            String slots = item.field("slots");
            String subject = slots == null ? "cluster" : slots + " slots";
            String severity = item.word(0).equals("NOTE") ? "NOTE" : health.name();
            report.row(severity, node == null ? subject : node, item.line().text());
        }
        String moves = coordinator.fallbackWarning().isEmpty() ? moves(coordinator) : "";
        if (!moves.isEmpty()) {
            report.row("NOTE", "cluster", moves);
        } else if (reply.items().isEmpty() && format().isRowsOnly()) {
            report.row(health.name(), "cluster", "nothing is wrong");
        }
        TransactionNotes.addTo(report, cluster, health == Health.HEALTHY);
        addLiveCopies(report, cluster);
        write(report);
        if (!coordinator.fallbackWarning().isEmpty()) {
            warn(coordinator.fallbackWarning());
        }
        return health.exitCode();
    }

    /** The other rows name the nodes that do not answer. A user who may not list the copies sees none. */
    private static void addLiveCopies(Report report, ClusterClient cluster) {
        try {
            LiveCopies.fetch(cluster, NODE_TIMEOUT)
                    .all()
                    .forEach(each -> report.row("NOTE", each.node(), each.text()));
        } catch (KvException e) {
            // The cluster has not formed yet, which the other rows say.
        }
    }

    /** Describes the pending moves; empty if there are none, or no coordinator reports them. */
    private static String moves(CoordinatorStatus coordinator) {
        try {
            PendingMoves pending = PendingMoves.fetch(coordinator);
            return pending.transfers() == 0 ? "" : pending.text() + "; see: kv rebalance status";
        } catch (KvException e) {
            // The cluster has not formed yet, or the server has no such verb.
            return "";
        }
    }
}
