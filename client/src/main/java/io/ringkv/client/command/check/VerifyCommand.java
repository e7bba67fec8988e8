package io.ringkv.client.command.check;

import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.CoordinatorStatus;
import io.ringkv.client.command.cluster.InspectCommand;
import io.ringkv.client.command.cluster.Waiting;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.output.Report;

import picocli.CommandLine.Command;

import java.util.ArrayList;
import java.util.List;

/** {@code kv verify}: scrubs every slot against all of its replicas on disk, and reports the result as an exit code. */
@Command(
        name = "verify",
        description = {
            "Compares every slot with all of its replicas, from the disks, and waits until that is done.",
            "Exits with 9 if a replica differed, could not be compared, is missing though there are"
                    + " enough nodes, or is held where it no longer belongs."
        },
        footer = {
            "",
            "Example: kv verify",
            "It waits as long as necessary; --timeout applies to each request.",
            "Replicas that differ are repaired on the way: a second kv verify shows",
            "whether all is well."
        })
public final class VerifyCommand extends InspectCommand {
    private static final int ROUNDS_MAX = 3;

    @Override
    public int inspect(Cluster cluster) {
        long repaired = 0;
        Sweeps sweeps = sweep(cluster);
        for (int round = 1; round < ROUNDS_MAX && isWorthAnother(sweeps); round++) {
            repaired += sweeps.total("repaired");
            warn("not every slot could be compared with all of its replicas; trying again");
            sweeps = sweep(cluster);
        }
        repaired += sweeps.total("repaired");
        CoordinatorStatus word = CoordinatorStatus.ask(cluster);
        long under = word.status().longField("under-replicated", 0);
        Report report = sweeps.report();
        report.fact("slots", sweeps.total("checked"))
                .fact("match", sweeps.total("match"))
                .fact("repaired", repaired)
                .fact("not-comparable", sweeps.total("not-comparable"))
                .fact("under-replicated", under);
        long left = leftBehind(cluster);
        report.fact("orphaned", left);
        List<String> problems = problems(sweeps, repaired, under, left);
        if (problems.isEmpty()) {
            report.draw("every slot was compared with all of its replicas, and all of them match");
        }
        problems.forEach(report::draw);
        write(report);
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FOUND_PROBLEMS;
    }

    private Sweeps sweep(Cluster cluster) {
        Sweeps sweeps = Sweeps.of(cluster);
        List<String> unused = sweeps.start();
        return new Waiting(options(), "the sweeps go on; kv repair status shows their progress")
                .until(sweeps::advance, Sweeps::over);
    }

    /** Waits for orphaned replicas to be dropped while their number falls, and returns how many remain. */
    private long leftBehind(Cluster cluster) {
        OrphanedCopies orphaned = new OrphanedCopies(cluster);
        return new Waiting(options(), "the nodes keep dropping old replicas")
                .until(orphaned::look, OrphanedCopies::over)
                .left();
    }

    private static boolean isWhole(Sweeps sweeps) {
        return sweeps.total("checked") == sweeps.slots()
                && sweeps.total("not-comparable") == 0
                && sweeps.brokenOff().isEmpty();
    }

    /** Another round may succeed once moves have finished. It does not help while a node is unreachable. */
    private static boolean isWorthAnother(Sweeps sweeps) {
        return !isWhole(sweeps) && sweeps.unreached().isEmpty();
    }

    private static List<String> problems(Sweeps sweeps, long repaired, long under, long left) {
        List<String> problems = new ArrayList<>();
        if (under > 0) {
            problems.add("slots with fewer replicas than they should have: " + under
                    + "; see: kv status");
        }
        sweeps.unreached().forEach(node -> problems.add("not reached: " + node));
        sweeps.brokenOff()
                .forEach(node ->
                        problems.add("the sweep of " + node + " did not finish; see its log"));
        long compared = sweeps.total("checked");
        if (compared != sweeps.slots()) {
            problems.add("slots that were compared: " + compared + " of " + sweeps.slots()
                    + "; primaries are down or have changed meanwhile");
        }
        long not = sweeps.total("not-comparable");
        if (not > 0) {
            problems.add("replicas that could not be compared: " + not + "; they are down, out of"
                    + " sync, or have changed their primary meanwhile");
        }
        if (repaired > 0) {
            problems.add("replicas that held other rows than their primary, and got a copy: "
                    + repaired + "; the log of the primary names them: look at their disks");
        }
        if (left > 0) {
            problems.add("replicas of moved slots that are not dropped: " + left
                    + "; the logs of the nodes say why");
        }
        return problems;
    }
}
