package io.ringkv.cli.command.invocation;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

import java.util.Objects;
import java.util.concurrent.Callable;

/** A subcommand of {@code kv}, which has the common options. Its result is the exit code. */
@Command(mixinStandardHelpOptions = true)
public abstract class Subcommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable CommonOptions options;

    public final CommonOptions options() {
        return Objects.requireNonNull(options);
    }
}
