package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.List;

/** {@code kv count}: counts keys. */
@Command(
        name = "count",
        description =
                "Counts keys. The total needs no scan, and includes expired keys until they are deleted.",
        footer = {"", "Examples:", "  kv count", "  kv count user:"})
public final class CountCommand extends InspectCommand {
    @Mixin
    private KeySelection selection = new KeySelection();

    @Override
    public int inspect(ClusterClient cluster) {
        long keys;
        Request.Builder scan = selection.scan();
        if (selection.isEverything()) {
            keys = cluster.sendChecked(Request.of(Verb.COUNT)).longField("keys", 0);
        } else {
            KeyPages pages = new KeyPages(cluster, scan, selection.cursor(), "--after ");
            TransferProgress transfer = new TransferProgress(options(), "counted");
            pages.forEach(Long.MAX_VALUE, page -> transfer.show(pages.count()));
            transfer.clearLine();
            keys = pages.count();
        }
        if (format().isMachineReadable()) {
            write(new Report("counts", List.of("keys")).row(keys));
        } else {
            options().streams().out().print(keys + "\n");
            options().streams().out().flush();
        }
        return ExitCode.OK;
    }
}
