package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.view.Address;

import picocli.CommandLine.Command;

import java.io.PrintStream;
import java.util.List;

/** {@code kv doctor}: diagnoses problems between this machine and the cluster, and suggests a fix for each. */
@Command(
        name = "doctor",
        description = "Checks the cluster from this machine: addresses, clocks, versions, "
                + "limits, health.",
        footer = {"", "Exits with 9 if it finds a problem, and names a fix for each."})
public final class DoctorCommand extends InspectCommand {
    @Override
    public int inspect(ClusterClient cluster) {
        List<Address> servers = options().servers();
        DoctorChecks checks = new DoctorChecks(cluster);
        checks.run(servers, !options().context().knownServers().get().isEmpty());
        if (format() == OutputFormat.table) {
            print(checks, options().streams().out());
        } else {
            write(report(checks));
        }
        return checks.problemCount() == 0 ? ExitCode.OK : ExitCode.FOUND_PROBLEMS;
    }

    private static Report report(DoctorChecks checks) {
        Report report = new Report("findings", List.of("level", "about", "finding", "fix"));
        report.field("checked", checks.findings().size());
        report.field("wrong", checks.problemCount());
        for (Finding finding : checks.findings()) {
            report.row(finding.level().name(), finding.subject(), finding.text(), finding.fix());
        }
        return report;
    }

    /** Prints the findings as text: one line each, with the fix below. */
    private static void print(DoctorChecks checks, PrintStream out) {
        List<Finding> findings = checks.findings();
        for (int i = 0; i < findings.size(); i++) {
            Finding finding = findings.get(i);
            String level = switch (finding.level()) {
                case FINE -> "fine   ";
                case NOTE -> "NOTE   ";
                case WRONG -> "WRONG  ";
            };
            out.print(level + finding.subject() + ": " + finding.text() + "\n");
            // Consecutive findings may share a fix, which is printed after the last of them.
            boolean sameFixFollows =
                    i + 1 < findings.size() && findings.get(i + 1).fix().equals(finding.fix());
            if (!finding.fix().isEmpty() && !sameFixFollows) {
                out.print("       fix: " + finding.fix() + "\n");
            }
        }
        int wrong = checks.problemCount();
        out.print(wrong == 0 ? "nothing is wrong\n" : wrong + " wrong\n");
        out.flush();
    }
}
