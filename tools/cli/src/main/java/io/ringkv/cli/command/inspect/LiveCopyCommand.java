package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.output.Report;
import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Parameters;

import java.util.List;

/** {@code kv live-copy}: shows the Redis servers that follow the cluster, or waits until they have caught up. */
@Command(
        name = "live-copy",
        description = {
            "Shows the Redis servers that follow the cluster, or waits for them.",
            "To start one, send it: REPLICAOF HOST PORT, with the Redis port of any node."
        },
        footer = {
            "",
            "  status  lists the copies, and how far each is behind",
            "  wait    returns once each has all writes acknowledged before the command began",
            "",
            "Only a copy's own node knows it, so name the copy that you rely on.",
            "Exits with 9 if a copy has stopped. wait exits with 1 if there is no copy, and",
            "without an address with 9 if a node is down.",
            "",
            "Example: kv live-copy wait 10.0.0.9:6379"
        })
public final class LiveCopyCommand extends InspectCommand {
    private enum Action {
        status,
        wait
    }

    static final class AddressConverter implements ITypeConverter<Address> {
        @Override
        public Address convert(String text) {
            return Address.parse(text);
        }
    }

    private record Catching(LiveCopies copies, List<LiveCopies.Attached> behind)
            implements ProgressWaiter.Progress {
        @Override
        public String text() {
            return behind.get(0).text();
        }

        @Override
        public long remaining() {
            return behind.stream().mapToLong(each -> each.copy().offset()).sum();
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "status|wait",
            description = "What to do (default: status).")
    private Action action = Action.status;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "Only this copy, as status lists it.")
    private @Nullable Address only;

    @Override
    public int inspect(ClusterClient cluster) {
        long startedAt = System.nanoTime();
        LiveCopies copies = action == Action.status
                ? fetch(cluster)
                : new ProgressWaiter(options(), "the copy may lack writes; see: kv live-copy")
                        .until(
                                () -> catching(cluster, startedAt),
                                now -> now.behind.isEmpty() || hasFailed(now.copies))
                        .copies();
        Report report = new Report("copies", List.of("copy", "node", "state", "lag-ms", "problem"));
        for (LiveCopies.Attached each : copies.all()) {
            LiveCopy copy = each.copy();
            report.row(
                    copy.address(),
                    each.node(),
                    copy.state().label(),
                    copy.lagMs(),
                    copy.problem());
        }
        write(
                copies.all().isEmpty()
                        ? report.footer(
                                (only == null ? "no Redis follows" : only + " does not follow")
                                        + " the cluster; start a copy with REPLICAOF")
                        : report);
        List<Member> down = only != null
                ? List.of()
                : Servers.members(cluster.view()).stream()
                        .filter(node -> !node.isUp())
                        .toList();
        down.forEach(node -> warn(node.id()
                + " is not up; a copy that has followed it is not listed, and lacks later writes"));
        if (action == Action.wait && !down.isEmpty()
                || copies.all().stream().anyMatch(each -> !each.copy().problem().isEmpty())) {
            return ExitCode.FOUND_PROBLEMS;
        }
        return action == Action.wait && copies.all().isEmpty() ? ExitCode.NOT_FOUND : ExitCode.OK;
    }

    /** A node that does not answer may have a copy that is behind, unless the named one has been found. */
    private LiveCopies fetch(ClusterClient cluster) {
        LiveCopies copies = LiveCopies.fetch(cluster, options().requestTimeout());
        List<LiveCopies.Attached> chosen = copies.all().stream()
                .filter(each -> only == null
                        || only.host().equals(each.copy().host())
                                && only.port() == each.copy().port())
                .toList();
        if (!copies.failures().isEmpty() && (only == null || chosen.isEmpty())) {
            throw copies.failures().get(0);
        }
        return new LiveCopies(chosen, List.of());
    }

    private Catching catching(ClusterClient cluster, long startedAt) {
        LiveCopies copies = fetch(cluster);
        return new Catching(
                copies,
                copies.all().stream().filter(each -> !each.isAsOf(startedAt)).toList());
    }

    private static boolean hasFailed(LiveCopies copies) {
        return copies.all().stream()
                .anyMatch(each -> each.copy().state() == LiveCopy.State.STOPPED);
    }
}
