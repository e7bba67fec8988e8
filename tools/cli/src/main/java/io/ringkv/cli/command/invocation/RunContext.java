package io.ringkv.cli.command.invocation;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * The context in which a command runs: as its own process, or as one line of a shell or script.
 *
 * @param sharedSender sends a request over the shell's connection, prints the reply, and returns the exit code; null if the
 *     command opens its own connection
 * @param stdoutIsTerminal whether the output goes to a terminal
 * @param knownServers supplies the servers discovered from the cluster, in addition to the configured ones
 * @param errorPrefix supplies the line number prefix for error messages; empty for a standalone command
 */
public record RunContext(
        Prompter prompter,
        @Nullable ToIntFunction<Request> sharedSender,
        Supplier<String> errorPrefix,
        boolean stdoutIsTerminal,
        Supplier<List<Address>> knownServers) {
    public static RunContext standalone(Streams streams) {
        return new RunContext(
                Prompter.at(streams), null, () -> "", streams.stdoutIsTerminal(), List::of);
    }
}
