package io.ringkv.server.redis;

import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;

/** The arguments with which {@code kv server} takes the place of {@code redis-server}. */
public final class RedisOptions {
    @Parameters(
            arity = "0..1",
            paramLabel = "REDIS.CONF",
            description =
                    "Configuration file of Redis or Valkey. Its directives can also be options, such as --requirepass PASSWORD --maxmemory 256mb.")
    private @Nullable String argument;

    @Option(
            names = "--redis-conf",
            paramLabel = "FILE",
            description = "The same file, as an option.")
    private @Nullable String option;

    @Option(
            names = "--partial",
            description =
                    "Starts a new cluster even if some of the data in Redis' files cannot be loaded.")
    private boolean partial;

    private final List<Directive> onCommandLine = new ArrayList<>();

    /** Keeps the options of Redis, and returns the other arguments. */
    public String[] take(String[] args, CommandSpec command) {
        return DirectiveReader.separate(
                args, name -> command.findOption(name) != null, onCommandLine::add);
    }

    /**
     * Reads all directives, and sets the options of the parsed command that follow from them.
     *
     * @param dataDirName names the data directory within Redis' directory, unless an option has named one
     * @return null if nothing of Redis was given
     */
    public @Nullable RedisConfig read(CommandSpec command, String dataDirName, Problems problems) {
        String file = argument == null ? option : argument;
        if (file == null && onCommandLine.isEmpty()) {
            return null;
        }
        DirectiveReader reader = new DirectiveReader(problems);
        try {
            if (file != null) {
                reader.addFile(file, argument == null ? "--redis-conf=" : "");
            }
            onCommandLine.forEach(reader::add);
            return RedisConfig.of(
                    new Directives(reader.directives(), problems),
                    command,
                    dataDirName,
                    partial,
                    problems);
        } catch (IllegalArgumentException e) {
            problems.add(String.valueOf(e.getMessage()));
            return null;
        }
    }
}
