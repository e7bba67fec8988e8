package io.ringkv.cli.command.keys;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.ReplyWriter;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.redis.RedisCommands;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** {@code kv batch}: executes several requests atomically. */
@Command(
        name = "batch",
        description = "Executes several requests atomically.",
        footer = {
            "",
            "A batch takes any keys, and is faster if they share a {tag}. If a condition",
            "does not hold, nothing is written and the exit code is 1; at= is the index",
            "of that request.",
            "",
            "Example: kv batch 'PUT --if=absent {user:1}mail a@b.c' 'INCR {user:1}changes'"
        })
public final class BatchCommand extends Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "REQUEST",
            description = "A text protocol request, in quotes.")
    private List<String> requests = new ArrayList<>();

    @Option(names = "--each", description = "A failed request does not abort the others.")
    private boolean each;

    @Override
    public Integer call() {
        Request batch = batch();
        try (ClusterClient cluster = ClusterClient.of(options())) {
            Reply reply = cluster.sendChecked(batch);
            new ReplyWriter(options().streams().out(), options().context().stdoutIsTerminal())
                    .write(batch, reply, options().output(OutputFormat.table));
            return ExitCode.of(reply);
        }
    }

    private Request batch() {
        StringBuilder lines = new StringBuilder(
                "BATCH" + (each ? " --each" : "") + " --count=" + requests.size());
        for (String request : requests) {
            if (request.isBlank() || request.indexOf('\n') >= 0) {
                throw CommandException.usage(
                        "each REQUEST is one line, such as 'PUT {user:1}name alice'");
            }
            lines.append('\n').append(request);
        }
        ByteBuf bytes = Unpooled.copiedBuffer(lines.append('\n'), StandardCharsets.UTF_8);
        Inbound found =
                new RequestDecoder(Limits.DEFAULT, any -> true, RedisCommands::has).next(bytes);
        if (found instanceof Request batch) {
            return batch;
        }
        Reply error = found instanceof Refusal refusal ? refusal.reply() : null;
        String at = error == null || error.field("at") == null
                ? ""
                : "request " + error.field("at") + ": ";
        throw CommandException.usage(at
                + (error == null
                        ? "a request announces a block; write its value in the line"
                        : error.text()));
    }
}
