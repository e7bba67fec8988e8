package io.ringkv.cli.command.keys;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;

/** {@code kv subscribe}: prints the messages of channels. */
@Command(
        name = "subscribe",
        description = "Prints each message of channels, until Ctrl-C.",
        footer = {
            "",
            "If its node fails, it subscribes at another node, and warns that messages may",
            "have been missed.",
            "",
            "Examples:",
            "  kv subscribe news alerts",
            "  kv subscribe --pattern 'news:*' --count 1 --output raw"
        })
public final class SubscribeCommand extends InspectCommand {
    private static final int COUNT_MAX = 1_000_000_000;

    @Parameters(arity = "1..*", paramLabel = "CHANNEL", description = "The channels.")
    private List<String> channels = new ArrayList<>();

    @Option(names = "--pattern", description = "Each CHANNEL is a pattern with *, ? or [a-z].")
    private boolean pattern;

    @Option(names = "--count", paramLabel = "N", description = "Exit after this many messages.")
    private @Nullable Integer count;

    @Override
    public int inspect(ClusterClient cluster) {
        MessageFeed feed = CallCommand.feed(options());
        if (count != null) {
            Bounds.number("--count", count, 1, COUNT_MAX);
            feed.limitTo(count);
        }
        List<String> command = new ArrayList<>(channels);
        command.add(0, pattern ? "PSUBSCRIBE" : "SUBSCRIBE");
        feed.run(cluster, CallCommand.utf8(command));
        return ExitCode.OK;
    }
}
