package io.ringkv.cli.command.invocation;

import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Tls;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ConnectionOptions;
import io.ringkv.protocol.DefaultTimeout;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;
import io.ringkv.transport.tls.ClientTls;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The options of every {@code kv} command, with the streams and the context of its run. */
public abstract class CommonOptions {
    public static final String DATABASE = "--database";

    private final Streams streams;
    private final RunContext context;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "TIME",
            description = "How long to try: 500ms, 5s, 1m (default: 5s).")
    private @Nullable String timeout;

    @Option(
            names = DATABASE,
            scope = ScopeType.INHERIT,
            paramLabel = "0-15",
            description = "The database of the keys (default: 0).")
    private @Nullable String database;

    @Option(
            names = "--output",
            scope = ScopeType.INHERIT,
            paramLabel = "table|json|jsonl|csv|raw",
            description = "Format of the output; raw is the data alone.")
    private @Nullable OutputFormat output;

    public CommonOptions(Streams streams, RunContext context) {
        this.streams = streams;
        this.context = context;
    }

    public final Streams streams() {
        return streams;
    }

    public final RunContext context() {
        return context;
    }

    /** Returns the format of {@code --output}, or the given one if the option is absent. */
    public final OutputFormat output(OutputFormat orElse) {
        return output == null ? orElse : output;
    }

    /** Whether the output is for a person, and so may change between releases. A pipe or {@code --output} keeps it stable. */
    public final boolean isForPerson() {
        return output == null && context.stdoutIsTerminal();
    }

    /** Returns these options as arguments for another command line. */
    public final List<String> toArguments() {
        List<String> all = new ArrayList<>();
        if (timeout != null) {
            all.add("--timeout=" + timeout);
        }
        all.addAll(connection.toArguments());
        if (database != null) {
            all.add(DATABASE + "=" + database);
        }
        if (output != null) {
            all.add("--output=" + output);
        }
        return all;
    }

    /** Writes a message to stderr. It may quote files and replies, so control characters are escaped. */
    public final void printMessage(String text) {
        streams.printMessage(context.errorPrefix().get() + TerminalEscaper.escape(text));
    }

    /**
     * Rejects a malformed option even if the command does not use it, because the user expects it to have an effect.
     */
    public final void validate() {
        requestTimeout();
        database();
        connection.validate(streams.env());
    }

    /** Without {@code --timeout}, a large request gets more time, as on a node. */
    public final Duration timeoutFor(Request request) {
        return requestTimeout()
                .multipliedBy(timeout == null ? DefaultTimeout.factorFor(request) : 1);
    }

    public final Duration requestTimeout() {
        return timeout == null
                ? RingKvClient.DEFAULT_TIMEOUT
                : Bounds.duration("--timeout", timeout, "5s");
    }

    public final boolean namesDatabase() {
        return database != null;
    }

    /** Returns the selected database. */
    public final int database() {
        if (database == null) {
            return 0;
        }
        if (!database.matches("[0-9]{1,2}") || Integer.parseInt(database) >= Slots.DATABASES) {
            throw CommandException.usage(
                    DATABASE + "=" + database + " is not a database number from 0 to "
                            + (Slots.DATABASES - 1) + "; write " + DATABASE + "=1");
        }
        return Integer.parseInt(database);
    }

    /** Returns the request that logs in; null without credentials. */
    public final @Nullable Request login() {
        return connection.login(streams.env());
    }

    /** Returns the TLS context; null for plaintext. */
    public final @Nullable ClientTls tls() {
        Tls tls = connection.tls(streams.env());
        return tls == null ? null : tls.protection();
    }

    /** Returns a client of the Java library, for commands that send many requests at once. */
    public final RingKvClient connect(String name, List<Address> to) {
        return connection.connect(name, to, streams.env());
    }

    public final List<Address> servers() {
        return connection.servers(streams.env());
    }
}
