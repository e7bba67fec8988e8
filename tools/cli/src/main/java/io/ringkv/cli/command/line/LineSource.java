package io.ringkv.cli.command.line;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.NoInput;
import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.protocol.view.Address;

import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;

/**
 * Where lines come from, and the context that subcommands in those lines run with.
 *
 * @param in the input that a command may read
 * @param commonOptions the server and output options, which a line may override
 * @param prompter prompts the user for confirmations
 * @param knownServers returns fallback servers, in addition to those named by options
 * @param numbered whether error messages include the line number
 */
record LineSource(
        InputStream in,
        List<String> commonOptions,
        Prompter prompter,
        boolean numbered,
        Supplier<List<Address>> knownServers) {
    /** The single line of {@code --command}. Its command may read stdin, because no other code does. */
    static LineSource ofCommandOption(CommonOptions options) {
        Streams streams = options.streams();
        return new LineSource(
                streams.in(), options.toArguments(), Prompter.at(streams), false, List::of);
    }

    static LineSource ofStdin(CommonOptions options) {
        return new LineSource(
                new NoInput("it is already used for the command lines"),
                options.toArguments(),
                Prompter.at(options.streams()),
                true,
                List::of);
    }

    static LineSource shell(
            CommonOptions options, Prompter prompter, Supplier<List<Address>> knownServers) {
        return new LineSource(
                new NoInput("the shell reads its commands from it"),
                options.toArguments(),
                prompter,
                false,
                knownServers);
    }
}
