package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.KvException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;

/** {@code kv gossip}: shows one node's gossip table. */
@Command(
        name = "gossip",
        description = {
            "Shows a node's gossip state for the others, including suspicions and their sources.",
            "Without NODE: asks --server, then the cluster's nodes, until one answers."
        },
        footer = {
            "",
            "A suspicion is a hint. A coordinator decides which nodes are DOWN; see: kv nodes"
        })
public final class GossipCommand extends InspectCommand {
    private static final List<String> COLUMNS =
            List.of("node", "address", "incarnation", "epoch", "state", "by", "age-ms");

    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "The node's id; kv nodes lists them.")
    private @Nullable String node;

    @Override
    public int inspect(ClusterClient cluster) {
        if (node != null) {
            Bounds.node(node);
            Servers.Server named = Servers.node(cluster, node);
            write(report(named.name(), table(cluster, named)));
            return ExitCode.OK;
        }
        List<Servers.Server> given = options().servers().stream()
                .map(address -> new Servers.Server(address.toString(), address))
                .toList();
        List<String> errors = new ArrayList<>();
        Report result = firstReport(cluster, given, errors);
        if (result == null) {
            result = firstReport(cluster, others(cluster, given), errors);
        }
        errors.forEach(this::warn);
        if (result == null) {
            throw Servers.noneAnswered();
        }
        write(result);
        return ExitCode.OK;
    }

    private static List<Servers.Server> others(ClusterClient cluster, List<Servers.Server> given) {
        List<Address> queried = given.stream().map(Servers.Server::address).toList();
        return Servers.nodes(cluster).stream()
                .filter(server -> !queried.contains(server.address()))
                .toList();
    }

    /**
     * Returns the report of the first node that replies, or null.
     *
     * @param errors receives the errors of the nodes that did not reply
     */
    private static @Nullable Report firstReport(
            ClusterClient cluster, List<Servers.Server> servers, List<String> errors) {
        for (Servers.Server server : servers) {
            try {
                return report(server.name(), table(cluster, server));
            } catch (KvException e) {
                // A coordinator has no gossip table, which is not an error.
                if (!e.code().equals(ErrorCode.UNSUPPORTED.name())) {
                    errors.add(server.name() + ": "
                            + FailureMessage.text(e, "the next node was tried"));
                }
            }
        }
        return null;
    }

    private static Reply table(ClusterClient cluster, Servers.Server server) {
        return cluster.sendChecked(Request.of(Verb.GOSSIP), server.address());
    }

    /** @param queried the server's name, used if the reply has no id */
    private static Report report(String queried, Reply table) {
        String id = table.field("node");
        Report report = new Report("members", COLUMNS)
                .field("told-by", id == null ? queried : id)
                .field("epoch", table.longField("epoch", 0));
        for (Item item : table.items()) {
            long epoch = item.longField("epoch", 0);
            report.row(
                    item.word(0),
                    Report.orDash(item.field("addr")),
                    item.longField("inc", 0),
                    epoch == 0 ? "-" : epoch,
                    Report.orDash(item.field("state")),
                    Report.orDash(item.field("by")),
                    item.longField("age-ms", 0));
        }
        return report;
    }
}
