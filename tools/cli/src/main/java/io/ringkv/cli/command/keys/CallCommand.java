package io.ringkv.cli.command.keys;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.ReplyWriter;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.call.CallReplies;
import io.ringkv.redis.call.ClientCall;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** {@code kv call}: runs a Redis command. */
@Command(
        name = CallCommand.NAME,
        description = "Runs a Redis command.",
        footer = {
            "",
            "Unless kv has a command of the same name, call can be left out: kv SET a b.",
            "kv help call lists the Redis commands. A nil reply has the exit code 1.",
            "A blocking command, such as BLPOP jobs 30, waits as long as it says, whatever",
            "--timeout is, and then replies nil. SUBSCRIBE and MONITOR print until Ctrl-C.",
            "",
            "Example: kv call EXPIRE user:alice 60"
        })
public final class CallCommand extends Subcommand {
    public static final String NAME = "call";

    @Parameters(
            arity = "1..*",
            paramLabel = "WORD",
            description = "The name of the command, and its arguments.")
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
        if (!MessageFeed.subscribes(words.get(0))) {
            return run(options(), request(utf8(words)));
        }
        try (ClusterClient cluster = ClusterClient.of(options())) {
            feed(options()).run(cluster, utf8(words));
            return ExitCode.OK;
        }
    }

    static List<byte[]> utf8(List<String> words) {
        return words.stream().map(word -> word.getBytes(StandardCharsets.UTF_8)).toList();
    }

    static MessageFeed feed(CommonOptions options) {
        return new MessageFeed(
                options.streams().out(),
                options.output(OutputFormat.table),
                options.context().stdoutIsTerminal(),
                options::printMessage);
    }

    /** Sends a command, prints the reply, and returns the exit code. */
    static int run(CommonOptions options, Request request) {
        try (ClusterClient cluster = ClusterClient.of(options)) {
            return run(options, cluster, request);
        }
    }

    public static int run(CommonOptions options, ClusterClient cluster, Request request) {
        Reply reply = ClusterClient.throwIfError(CallReplies.withStatus(cluster.send(request)));
        new ReplyWriter(options.streams().out(), options.context().stdoutIsTerminal())
                .write(request, reply, options.output(OutputFormat.table));
        return ExitCode.of(reply);
    }

    /** Returns the request for a command. Throws a {@link CommandException} if the command needs a connection of its own. */
    public static Request request(List<byte[]> words) {
        try {
            return ClientCall.request(words);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }
}
