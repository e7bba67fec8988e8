package io.ringkv.client.command.keys;

import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.InspectCommand;
import io.ringkv.client.command.invocation.Bounds;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;

/** {@code kv publish}: sends a message to the subscribers of a channel. */
@Command(
        name = "publish",
        description = "Publishes a message, and prints the number of receivers.",
        footer = {"", "Example: kv publish news 'good morning'"})
public final class PublishCommand extends InspectCommand {
    @Parameters(index = "0", paramLabel = "CHANNEL", description = "The channel.")
    private String channel = "";

    @Parameters(
            index = "1",
            paramLabel = "MESSAGE|-|@FILE",
            description = "The message; - reads it from stdin, @FILE from a file.")
    private String source = "";

    @Mixin
    private ValueOptions message = new ValueOptions();

    @Override
    public int inspect(Cluster cluster) {
        Bounds.channel(channel);
        List<byte[]> command = new ArrayList<>(CallCommand.utf8(List.of("PUBLISH", channel)));
        command.add(message.bytes(source, options().streams().in()));
        return CallCommand.run(cluster, options(), CallCommand.request(command));
    }
}
