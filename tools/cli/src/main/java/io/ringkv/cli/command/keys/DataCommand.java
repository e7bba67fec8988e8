package io.ringkv.cli.command.keys;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.ReplyWriter;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;

import picocli.CommandLine.Mixin;

import java.util.function.ToIntFunction;

/** A single-key command. It sends one request, prints the reply, and derives the exit code from the reply's status. */
public abstract class DataCommand extends Subcommand {
    @Mixin
    private KeyOptions keyOptions = new KeyOptions();

    final KeyOptions keyOptions() {
        return keyOptions;
    }

    /** Returns the request for the given arguments. */
    abstract Request request();

    /** Returns the default format, used without {@code --output}. */
    OutputFormat format() {
        return OutputFormat.table;
    }

    @Override
    public Integer call() {
        Request request = request();
        ToIntFunction<Request> shared = options().context().sharedSender();
        if (shared != null) {
            return shared.applyAsInt(request);
        }
        try (ClusterClient cluster = ClusterClient.of(options())) {
            Reply reply = send(cluster, request);
            OutputFormat format = options().output(format());
            if (ExitCode.of(reply) == ExitCode.NOT_FOUND && !format.isMachineReadable()) {
                throw new CommandException(ExitCode.NOT_FOUND, failureMessage(request, reply));
            }
            write(request, reply, format);
            return ExitCode.of(reply);
        }
    }

    private Reply send(ClusterClient cluster, Request request) {
        boolean write = request.verb().supports(Option.REQUEST_ID);
        String message = "interrupted" + (write ? "; the write may have been applied" : "");
        try (InterruptHook ignored = new InterruptHook(() -> options().printMessage(message))) {
            return cluster.sendChecked(request);
        }
    }

    private void write(Request request, Reply reply, OutputFormat format) {
        Streams streams = options().streams();
        ReplyWriter writer = new ReplyWriter(streams.out(), options().context().stdoutIsTerminal());
        byte[] value = reply.block();
        boolean formatGiven =
                options().output(OutputFormat.table) == options().output(OutputFormat.raw);
        if (value == null || formatGiven) {
            writer.write(request, reply, format);
            return;
        }
        // The user did not choose a format.
        writer.value(value);
        boolean lacksNewline = value.length == 0 || value[value.length - 1] != '\n';
        // The newline only keeps the prompt off the value's line; it is not part of the value.
        boolean interactive = options().context().prompter().isInteractive()
                && options().context().stdoutIsTerminal();
        streams.out().print(interactive && lacksNewline ? "\n" : "");
        streams.out().flush();
    }

    private String failureMessage(Request request, Reply reply) {
        String version = reply.field("v");
        String key = TerminalEscaper.key(keyOptions.key());
        if (reply.status() == Status.NOT_FOUND) {
            return "there is no " + key;
        }
        // Without a condition, only the retry of a refused request gets CONFLICT.
        String what = request.has(Option.IF)
                ? "the condition does not hold: "
                : "the first request with this id was refused, and nothing was written: ";
        return what + key + " is " + (version == null ? "absent" : "at version " + version);
    }
}
