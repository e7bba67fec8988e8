package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.Confirmation;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.List;

/** {@code kv delete-all}: deletes all keys, or those with a prefix. */
@Command(
        name = "delete-all",
        description = "Deletes all keys, or those with a prefix.",
        footer = {
            "",
            "Keys that are written meanwhile may stay. Many keys take longer than the default",
            "--timeout; the command then says how many it has deleted, and can be repeated.",
            "",
            "Example: kv delete-all session: --yes"
        })
public final class DeleteAllCommand extends InspectCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "The key prefix (default: all keys).")
    private @Nullable String prefix;

    @Option(names = "--yes", description = "Delete without asking.")
    private boolean yes;

    @Override
    public int inspect(ClusterClient cluster) {
        KeySelection.refuseEmpty("PREFIX", prefix);
        int database = options().database();
        new Confirmation(options().context().prompter())
                .require(
                        yes,
                        prefix == null
                                ? "this deletes every key of database " + database
                                : "this deletes every key that begins with " + prefix,
                        "nothing was deleted");
        Request.Builder request = Request.builder(Verb.DELETE_ALL)
                .option(
                        io.ringkv.protocol.Option.TIMEOUT,
                        Math.max(1, options().requestTimeout().toMillis()) + "ms");
        if (prefix != null) {
            request.argument(prefix);
        }
        long deleted = cluster.sendChecked(request.build()).longField("deleted", 0);
        write(new Report("deletes", List.of("deleted")).row(deleted));
        return ExitCode.OK;
    }
}
