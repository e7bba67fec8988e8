package io.ringkv.cli.command.keys;

import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.protocol.Request;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** {@code kv publish}: sends a message to the subscribers of a channel. */
@Command(
        name = "publish",
        description = "Publishes a message, and prints the number of receivers.",
        footer = {"", "Example: kv publish news 'good morning'"})
public final class PublishCommand extends Subcommand {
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
    public Integer call() {
        List<byte[]> command = new ArrayList<>(CallCommand.utf8(List.of("PUBLISH", channel)));
        command.add(message.bytes(source, options().streams().in()));
        Request request = CallCommand.request(command);
        ToIntFunction<Request> shared = options().context().sharedSender();
        return shared == null ? CallCommand.run(options(), request) : shared.applyAsInt(request);
    }
}
