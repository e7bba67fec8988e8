package io.ringkv.client.command.invocation;

import io.ringkv.client.core.HostAndPort;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * The context in which a command runs: as its own process, or as one line of a shell or script.
 *
 * @param shared sends a request over the shell's connection, prints the reply, and returns the exit code; null if the
 *     command opens its own connection
 * @param screen whether the output goes to a terminal
 * @param known supplies the servers discovered from the cluster, in addition to the configured ones
 * @param place supplies the line number prefix for error messages; empty for a standalone command
 */
public record Setting(
        Person person,
        @Nullable ToIntFunction<Request> shared,
        Supplier<String> place,
        boolean screen,
        Supplier<List<HostAndPort>> known) {
    public static Setting alone(Streams streams) {
        return new Setting(Person.at(streams), null, () -> "", streams.screen(), List::of);
    }
}
