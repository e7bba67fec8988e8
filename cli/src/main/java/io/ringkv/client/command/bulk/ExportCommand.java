package io.ringkv.client.command.bulk;

import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.InspectCommand;
import io.ringkv.client.command.cluster.LargeValues;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.invocation.InterruptHook;
import io.ringkv.client.command.invocation.TransferProgress;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.Request;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Objects;

/** {@code kv export}: writes keys with their values to stdout. */
@Command(
        name = "export",
        description = "Writes keys with their values to stdout, for kv load.",
        footer = {
            "",
            "Each page of a thousand keys is up to date when it is read. Writes that happen",
            "meanwhile may be in the file or not. Only jsonl and resp hold collections.",
            "",
            "Examples:",
            "  kv export > all.jsonl",
            "  kv export user: --format=csv > users.csv",
            "  kv export --format=resp | redis-cli -h other --pipe"
        })
public final class ExportCommand extends InspectCommand {
    @Mixin
    private KeySelection selection = new KeySelection();

    @picocli.CommandLine.Option(
            names = "--format",
            defaultValue = "jsonl",
            paramLabel = "jsonl|csv|lines|resp",
            description = "Format of the file (default: ${DEFAULT-VALUE}).")
    private FileFormat fileFormat = FileFormat.jsonl;

    @Override
    public int inspect(Cluster cluster) {
        PrintStream out = options().streams().out();
        EntryWriter writer = new EntryWriter(
                fileFormat,
                out,
                selection.cursor().isEmpty(),
                options().context().stdoutIsTerminal());
        Request.Builder scan = selection.scan().option(Option.VALUES);
        Duration timeout = LargeValues.timeout(options().requestTimeout(), cluster);
        scan.option(Option.TIMEOUT, timeout.toMillis() + "ms");
        // Older servers have only strings, and would refuse the option.
        if (!scan.build().has(Option.TYPE) && cluster.view().format() >= Formats.COLLECTIONS) {
            scan.option(Option.TYPE, OptionKind.ANY_TYPE);
        }
        KeyPages pages = new KeyPages(cluster, scan, selection.cursor(), "--after ");
        TransferProgress transfer = new TransferProgress(options(), "exported");
        try (PageExporter exporter = new PageExporter(options(), timeout, writer);
                InterruptHook interruption = new InterruptHook(() ->
                        options().printMessage("interrupted; " + pages.stopAndGetResumeHint()))) {
            Objects.requireNonNull(interruption);
            pages.forEach(Long.MAX_VALUE, page -> {
                exporter.write(page);
                transfer.show(pages.count());
            });
        }
        transfer.end(pages.count());
        writer.warning().ifPresent(options()::printMessage);
        return ExitCode.OK;
    }
}
