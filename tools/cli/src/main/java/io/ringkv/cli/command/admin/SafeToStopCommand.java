package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.NamedNode;
import io.ringkv.cli.command.output.Report;
import io.ringkv.hashing.Slots;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code kv safe-to-stop}: tells operators' scripts whether a node may be stopped now. */
@Command(
        name = "safe-to-stop",
        description = {
            "Says whether every slot would still be served if a node were stopped now.",
            "Exits with 9 if not, and names the slots."
        },
        footer = {"", "Example: kv safe-to-stop n2 && systemctl stop ringkv-node@n2"})
public final class SafeToStopCommand extends InspectCommand {
    private static final int MIN_REPLICAS_TO_STOP_ONE = 3;

    @Parameters(paramLabel = "NODE", description = "The node's id; kv nodes lists them.")
    private String node = "";

    @Override
    public int inspect(ClusterClient cluster) {
        NamedNode named = NamedNode.of(cluster, node);
        Reply reply = named.sendChecked(
                Request.builder(Verb.SAFE_TO_STOP).argument(node).build());
        boolean safe = "yes".equals(reply.field("safe"));
        byte[] block = reply.block();
        String atRisk = block == null ? "" : new String(block, StandardCharsets.US_ASCII);
        Report report = new Report("nodes", List.of("node", "safe", "slots-at-risk", "slots"))
                .row(node, safe ? "yes" : "no", reply.longField("slots", 0), atRisk);
        write(report.footer(
                safe
                        ? node + " can be stopped: every slot is served without it"
                        : "without " + node + " the slots " + atRisk
                                + " would have no majority in sync" + transactionRisk(atRisk) + "; "
                                + advice(named.coordinator().status())));
        return safe ? ExitCode.OK : ExitCode.FOUND_PROBLEMS;
    }

    private static String transactionRisk(String slots) {
        return SlotSet.parse(slots).contains(Slots.TRANSACTION_LOG)
                ? ", and all cross-slot transactions would wait, as would the slots of those in flight"
                : "";
    }

    /** With one or two replicas, every replica is needed for a majority, so waiting does not help. */
    private static String advice(Reply status) {
        long replicas = Math.min(status.longField("replicas", 0), status.longField("nodes", 0));
        return replicas < MIN_REPLICAS_TO_STOP_ONE
                ? "a node can be stopped only with three replicas of each key: start nodes until "
                        + "there are three, then: kv set-replicas 3"
                : "retry once all replicas are up, in sync, and not moving; see: kv " + "status";
    }
}
