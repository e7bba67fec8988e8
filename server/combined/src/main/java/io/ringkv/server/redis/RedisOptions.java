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
                    "Starts even if some of the data in Redis' files cannot be loaded, or will be evicted.")
    private boolean partial;

    /** {@code bin/kv} puts this in place of an argument that has a password, so that {@code ps} does not show it. */
    private static final String HIDDEN = "(hidden)";

    /** With the argument's index, it names the variable that has the argument. */
    private static final String HIDDEN_VARIABLE = "RINGKV_HIDDEN_ARGUMENT_";

    private final List<List<String>> onCommandLine = new ArrayList<>();

    /** Keeps the options of Redis, and returns the other arguments. */
    public String[] take(String[] args, CommandSpec command) {
        String[] given = args.clone();
        for (int i = 0; i < given.length; i++) {
            if (given[i].equals(HIDDEN)) {
                given[i] = System.getenv().getOrDefault(HIDDEN_VARIABLE + i, HIDDEN);
            }
        }
        return DirectiveReader.separate(
                given, name -> command.findOption(name) != null, onCommandLine::add);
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
            onCommandLine.forEach(reader::addOption);
            Directives directives = new Directives(reader.directives(), problems);
            RedisFiles files =
                    RedisFiles.of(directives, reader.dir(), reader.missingDir(), partial);
            return RedisConfig.of(directives, files, command, dataDirName, problems);
        } catch (IllegalArgumentException e) {
            problems.add(String.valueOf(e.getMessage()));
            return null;
        }
    }
}
