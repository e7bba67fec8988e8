package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.output.Csv;
import io.ringkv.cli.command.output.Json;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.keys.ListedKey;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** {@code kv scan}: lists keys in sorted order. */
@Command(
        name = "scan",
        description = "Lists keys in sorted order, across all slots.",
        footer = {
            "",
            "A key that exists throughout is listed once. Keys that are written or deleted",
            "meanwhile may be listed or not.",
            "",
            "Examples:",
            "  kv scan user:",
            "  kv scan --match '*:cart' --limit 20",
            "  kv scan --from a --to b --reverse"
        })
public final class ScanCommand extends InspectCommand {
    @Mixin
    private KeySelection selection = new KeySelection();

    @picocli.CommandLine.Option(names = "--reverse", description = "Lists in reverse order.")
    private boolean reverse;

    @picocli.CommandLine.Option(
            names = "--limit",
            paramLabel = "N",
            description = "The maximum number of keys (default: all).")
    private int limit = Integer.MAX_VALUE;

    @Override
    public int inspect(ClusterClient cluster) {
        Bounds.number("--limit", limit, 1, Integer.MAX_VALUE);
        Request.Builder scan = selection.scan();
        if (reverse) {
            scan.option(Option.REVERSE);
        }
        KeyPages pages = new KeyPages(cluster, scan, selection.cursor(), "--after ");
        PrintStream out = options().streams().out();
        OutputFormat format = format();
        String separator = format == OutputFormat.json ? "[" : "";
        out.print(format == OutputFormat.csv ? EntryWriter.KEY + "\n" : separator);
        pages.forEach(limit, keys -> {
            for (int i = 0; i < keys.size(); i++) {
                boolean first = i == 0 && pages.count() == 0;
                out.print(format == OutputFormat.json && !first ? "," : "");
                write(keys.get(i), format, out);
            }
            out.flush();
        });
        out.print(format == OutputFormat.json ? "]\n" : "");
        out.flush();
        return ExitCode.OK;
    }

    private void write(ListedKey entry, OutputFormat format, PrintStream out) {
        String text = new String(entry.key(), StandardCharsets.UTF_8);
        byte[] shown =
                TerminalEscaper.escapeIf(options().context().stdoutIsTerminal(), entry.key());
        switch (format) {
            case table -> out.print(TerminalEscaper.key(text) + "\n");
            case raw -> {
                out.writeBytes(shown);
                out.print("\n");
            }
            case csv ->
                out.print(Csv.line(List.of(new String(shown, StandardCharsets.UTF_8))) + "\n");
            case json -> out.print(Json.write(Json.bytes(entry.key())));
            case jsonl ->
                out.print(Json.write(Map.of(EntryWriter.KEY, Json.bytes(entry.key()))) + "\n");
        }
    }
}
