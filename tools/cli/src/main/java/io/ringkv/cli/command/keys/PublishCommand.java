package io.ringkv.cli.command.keys;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;

/** {@code kv publish}: sends a message to the subscribers of a channel. */
@Command(
        name = "publish",
        mixinStandardHelpOptions = true,
        description = "Publishes a message, and prints the number of receivers.",
        footer = {"", "Example: kv publish news 'good morning'"})
public final class PublishCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable CommonOptions options;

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
        CommonOptions common = Objects.requireNonNull(options);
        List<byte[]> command = new ArrayList<>(CallCommand.utf8(List.of("PUBLISH", channel)));
        command.add(message.bytes(source, common.streams().in()));
        Request request = CallCommand.request(command);
        ToIntFunction<Request> shared = common.context().sharedSender();
        return shared == null ? CallCommand.run(common, request) : shared.applyAsInt(request);
    }
}
