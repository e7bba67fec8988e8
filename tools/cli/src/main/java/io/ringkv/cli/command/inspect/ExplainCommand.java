package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.CannotConnectException;
import io.ringkv.client.KvException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.stream.Collectors;

/** {@code kv explain}: shows why a key is stored where it is, and what each of its replicas holds now. */
@Command(
        name = "explain",
        description =
                "Shows a key's slot, its walk over the ring, the state of each replica, and the "
                        + "effect of its loss.")
public final class ExplainCommand extends InspectCommand {
    private static final List<String> REPLICA_FIELDS =
            List.of("role", "synced-term", "position", "v");

    @Parameters(paramLabel = "KEY", description = "The key; it need not exist.")
    private String key = "";

    private boolean partial;

    @Override
    public int inspect(ClusterClient cluster) {
        Reply reply = fetchExplanation(cluster);
        Report report = new Report(
                "replicas",
                List.of(
                        "node",
                        "address",
                        "place",
                        "state",
                        "role",
                        "synced-term",
                        "position",
                        "version",
                        "if-it-dies"));
        Reply walkSource = reply;
        for (Item item : reply.items()) {
            if (isReplica(item)) {
                Reply replicaState = replicaState(cluster, item);
                report.row(row(item, replicaState, failureImpact(reply, item.word(1))));
                walkSource = walkSource.field("term") == null ? replicaState : walkSource;
            }
        }
        report.field("key", key);
        report.field("slot", reply.longField("slot", 0));
        report.field("term", walkSource.longField("term", 0));
        report.field("epoch", reply.longField("epoch", 0));
        report.field("walk", walk(walkSource));
        write(report);
        return partial ? ExitCode.CANNOT_CONNECT : ExitCode.OK;
    }

    private static boolean isWalk(Item item) {
        return item.word(0).equals("WALK");
    }

    private static boolean isReplica(Item item) {
        return !isWalk(item) && !item.word(0).equals("IF_DIES");
    }

    /** Returns the effect of a node's failure, which only a coordinator knows. */
    private static String failureImpact(Reply reply, String node) {
        for (Item item : reply.items()) {
            if (item.word(0).equals("IF_DIES") && item.word(1).equals(node)) {
                String awaited = item.field("awaits");
                return awaited != null
                        ? "no majority until the return of " + awaited.replace(",", ", ")
                        : item.field("primary") + " serves it, " + item.longField("more", 0)
                                + " more may fail";
            }
        }
        return "-";
    }

    private static String walk(Reply reply) {
        return reply.items().stream()
                .filter(ExplainCommand::isWalk)
                .map(item -> item.word(1))
                .collect(Collectors.joining(" > "));
    }

    private Request explainRequest() {
        return Request.builder(Verb.EXPLAIN).argument(key).build();
    }

    /**
     * Returns a coordinator's explanation. If none is reachable, any server supplies the replica set, and the replicas
     * supply the ring walk.
     */
    private Reply fetchExplanation(ClusterClient cluster) {
        try {
            return cluster.sendChecked(explainRequest());
        } catch (CannotConnectException e) {
            return cluster.sendChecked(
                    Request.builder(Verb.GET_NODES_FOR_KEY).argument(key).build());
        }
    }

    /** Returns a replica's state for the key; an empty reply if the node is unreachable. */
    private Reply replicaState(ClusterClient cluster, Item item) {
        try {
            return cluster.sendChecked(explainRequest(), Address.parse(item.word(2)));
        } catch (KvException | IllegalArgumentException e) {
            partial = true;
            warn(FailureMessage.text(e, "the other replicas are shown"));
            return Reply.ok();
        }
    }

    private static Object[] row(Item item, Reply replicaState, String failureImpact) {
        Object[] row = new Object[5 + REPLICA_FIELDS.size()];
        row[0] = item.word(1);
        row[1] = item.word(2);
        row[2] = item.word(0);
        row[3] = Report.orDash(item.field("state"));
        for (int i = 0; i < REPLICA_FIELDS.size(); i++) {
            row[4 + i] = Report.cell(Report.orDash(replicaState.field(REPLICA_FIELDS.get(i))));
        }
        row[row.length - 1] = failureImpact;
        return row;
    }
}
