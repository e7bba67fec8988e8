package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.view.Address;

import picocli.CommandLine.Command;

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
        Report report = new Report("findings", List.of("level", "about", "finding", "fix"));
        report.field("checked", checks.checked());
        report.field("wrong", checks.problemCount());
        for (Finding finding : checks.findings()) {
            report.row(finding.level().name(), finding.subject(), finding.text(), finding.fix());
        }
        if (format() == OutputFormat.table) {
            new FindingsPrinter(options().streams().out()).write(checks);
        } else {
            write(report);
        }
        return checks.problemCount() == 0 ? ExitCode.OK : ExitCode.FOUND_PROBLEMS;
    }
}
