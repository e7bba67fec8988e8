package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;

import java.util.List;

/** {@code kv nodes}: lists the members with their addresses, states and moving slots. */
@Command(
        name = "nodes",
        description =
                "Lists the storage nodes: address, state, slots, and incoming and outgoing slots.")
public final class NodesCommand extends InspectCommand {
    private static final List<String> FIELDS =
            List.of("state", "zone", "weight", "slots", "comes", "goes", "primaries", "store");

    @Override
    public int inspect(ClusterClient cluster) {
        Reply reply = cluster.sendChecked(Request.of(Verb.LIST_NODES));
        Report report = new Report(
                "nodes",
                List.of(
                        "node",
                        "address",
                        "state",
                        "zone",
                        "weight",
                        "slots",
                        "coming",
                        "going",
                        "primaries",
                        "store"));
        report.field("epoch", reply.longField("epoch", 0));
        for (Item item : reply.items()) {
            Object[] cells = new Object[2 + FIELDS.size()];
            cells[0] = item.word(1);
            cells[1] = item.word(2);
            for (int i = 0; i < FIELDS.size(); i++) {
                cells[2 + i] = Report.cell(Report.orDash(item.field(FIELDS.get(i))));
            }
            report.row(cells);
        }
        write(report);
        return ExitCode.OK;
    }
}
