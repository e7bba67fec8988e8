package io.ringkv.cli.command;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

import java.util.Objects;
import java.util.concurrent.Callable;

/** {@code kv shell}: an interactive shell with history and line editing, or a runner of lines from stdin. */
@Command(
        name = "shell",
        mixinStandardHelpOptions = true,
        description = "Runs kv commands and text protocol requests; interactive on a terminal.")
final class ShellCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable Kv kv;

    @Override
    public Integer call() {
        return Objects.requireNonNull(kv).shell();
    }
}
