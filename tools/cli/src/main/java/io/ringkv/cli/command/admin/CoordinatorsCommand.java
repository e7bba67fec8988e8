package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code kv coordinators}: lists the coordinators, adds one, or removes one. */
@Command(
        name = "coordinators",
        description = {
            "Lists the coordinators, adds one that has been started, or removes one.",
            "Three coordinators survive the loss of one, five the loss of two."
        },
        footer = {
            "",
            "  list    shows the coordinators, the leader, and those that are down; without",
            "          a leader, the state of the others is unknown",
            "  add     ID=HOST:PORT, or ID=HOST:PORT/LOGPORT if its --peers name the port",
            "          of its log; start it first, with an empty --data-dir and all --peers",
            "  remove  ID; refused if the others are not a majority, or if its process",
            "          is also a node that holds data",
            "",
            "Example: kv coordinators add c2=10.0.0.2:5000"
        })
public final class CoordinatorsCommand extends InspectCommand {
    private static final Pattern ID_AND_ADDRESS =
            Pattern.compile("([A-Za-z0-9._-]{1,64})=([^/]+)(?:/([0-9]{1,5}))?");

    /** The actions, in lower case as users type them. */
    private enum Action {
        list,
        add,
        remove
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "list|add|remove",
            description = "What to show, or to do.")
    private Action action = Action.list;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID[=HOST:PORT]",
            description = "The coordinator to add, with its address, or to remove.")
    private @Nullable String coordinator;

    @Override
    public int inspect(ClusterClient cluster) {
        if (action == Action.list && coordinator != null) {
            throw CommandException.usage("list takes no coordinator, so '" + coordinator
                    + "' does nothing; leave it out");
        }
        if (action != Action.list && coordinator == null) {
            throw CommandException.usage(
                    action + " needs a coordinator, and none is named; write: kv coordinators "
                            + (action == Action.add ? "add c2=10.0.0.2:5000" : "remove c2"));
        }
        if (coordinator != null) {
            warnOfEvenCount(cluster.sendChecked(
                    action == Action.add ? addRequest(coordinator) : removeRequest(coordinator)));
        }
        Reply listed = cluster.sendChecked(Request.of(Verb.LIST_COORDINATORS));
        write(list(listed));
        if ("-".equals(listed.field("leader"))) {
            warn("the coordinator that answered knows no leader, and cannot tell which "
                    + "others run; joins, failover and moves wait. Start the coordinators that "
                    + "are down");
        }
        return ExitCode.OK;
    }

    private void warnOfEvenCount(Reply changed) {
        String advice = Coordinator.adviceOn(changed.longField("coordinators", 1));
        if (!advice.isEmpty()) {
            warn(advice);
        }
    }

    private static Request addRequest(String coordinator) {
        Matcher matcher = ID_AND_ADDRESS.matcher(coordinator);
        Address address = matcher.matches() ? Address.orNull(matcher.group(2)) : null;
        if (address == null) {
            throw CommandException.usage(
                    "'" + coordinator + "' is not a coordinator with its address; write: kv "
                            + "coordinators add c2=10.0.0.2:5000");
        }
        Request.Builder request = Request.builder(Verb.ADD_COORDINATOR)
                .argument(matcher.group(1))
                .argument(address.host())
                .argument(Integer.toString(address.port()));
        if (matcher.group(3) != null) {
            request.argument(matcher.group(3));
        }
        return request.build();
    }

    private static Request removeRequest(String coordinator) {
        if (!coordinator.matches("[A-Za-z0-9._-]{1,64}")) {
            throw CommandException.usage("'" + coordinator
                    + "' is not a coordinator's id; kv coordinators list shows " + "the ids");
        }
        return Request.builder(Verb.REMOVE_COORDINATOR).argument(coordinator).build();
    }

    private static Report list(Reply reply) {
        Report report = new Report("coordinators", List.of("coordinator", "address", "role"));
        for (Item item : reply.items()) {
            report.row(item.word(1), item.word(2), Report.orDash(item.field("role")));
        }
        return report;
    }
}
