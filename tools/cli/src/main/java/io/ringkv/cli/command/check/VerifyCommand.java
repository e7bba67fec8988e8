package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;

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
    public int inspect(ClusterClient cluster) {
        long repaired = 0;
        ClusterScrub scrub = runScrub(cluster);
        for (int round = 1; round < ROUNDS_MAX && shouldRetry(scrub); round++) {
            repaired += scrub.total("repaired");
            warn("not every slot could be compared with all of its replicas; trying again");
            scrub = runScrub(cluster);
        }
        repaired += scrub.total("repaired");
        CoordinatorStatus coordinator = CoordinatorStatus.fetch(cluster);
        long underReplicated = coordinator.status().longField("under-replicated", 0);
        Report report = scrub.report();
        report.field("slots", scrub.total("checked"))
                .field("match", scrub.total("match"))
                .field("repaired", repaired)
                .field("not-comparable", scrub.total("not-comparable"))
                .field("under-replicated", underReplicated);
        long orphans = awaitOrphans(cluster);
        report.field("orphaned", orphans);
        List<String> problems = problems(scrub, repaired, underReplicated, orphans);
        if (problems.isEmpty()) {
            report.footer(
                    "every slot was compared with all of its replicas, and all of them match");
        }
        problems.forEach(report::footer);
        write(report);
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FOUND_PROBLEMS;
    }

    private ClusterScrub runScrub(ClusterClient cluster) {
        ClusterScrub scrub = new ClusterScrub(cluster);
        List<String> unused = scrub.start();
        return new ProgressWaiter(
                        options(), "the scrubs continue; kv repair status shows their progress")
                .until(scrub::advance, ClusterScrub::finished);
    }

    /** Waits for orphaned replicas to be dropped while their number falls, and returns how many remain. */
    private long awaitOrphans(ClusterClient cluster) {
        OrphanedReplicas orphaned = new OrphanedReplicas(cluster);
        return new ProgressWaiter(options(), "the nodes keep dropping old replicas")
                .until(orphaned::poll, OrphanedReplicas::isDone)
                .stuckCount();
    }

    private static boolean isComplete(ClusterScrub scrub) {
        return scrub.total("checked") == scrub.slots()
                && scrub.total("not-comparable") == 0
                && scrub.aborted().isEmpty();
    }

    /** Another round may succeed once moves have finished. It does not help while a node is unreachable. */
    private static boolean shouldRetry(ClusterScrub scrub) {
        return !isComplete(scrub) && scrub.unreachable().isEmpty();
    }

    private static List<String> problems(
            ClusterScrub scrub, long repaired, long underReplicated, long orphans) {
        List<String> problems = new ArrayList<>();
        if (underReplicated > 0) {
            problems.add("slots with fewer replicas than they should have: " + underReplicated
                    + "; see: kv status");
        }
        scrub.unreachable().forEach(node -> problems.add("not reached: " + node));
        scrub.aborted()
                .forEach(node ->
                        problems.add("the scrub of " + node + " did not finish; see its log"));
        long compared = scrub.total("checked");
        if (compared != scrub.slots()) {
            problems.add("slots that were compared: " + compared + " of " + scrub.slots()
                    + "; primaries are down or have changed meanwhile");
        }
        long notComparable = scrub.total("not-comparable");
        if (notComparable > 0) {
            problems.add("replicas that could not be compared: " + notComparable
                    + "; they are down, out of" + " sync, or have changed their primary meanwhile");
        }
        if (repaired > 0) {
            problems.add("replicas that differed from their primary, and got a full sync: "
                    + repaired + "; the log of the primary names them: look at their disks");
        }
        if (orphans > 0) {
            problems.add("replicas of moved slots that are not dropped: " + orphans
                    + "; the logs of the nodes say why");
        }
        return problems;
    }
}
