package io.ringkv.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.client.ScriptedServer;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Runs {@code kv} in this process, with the interface that scripts see: stdin, stdout, stderr and the exit code. */
public abstract class InProcessKv {
    public final ByteArrayOutputStream out = new ByteArrayOutputStream();
    public final ByteArrayOutputStream err = new ByteArrayOutputStream();
    public byte[] input = {};
    public String server = "127.0.0.1:1";
    public boolean terminal;
    /** Environment variables in addition to KV_SERVER. */
    final Map<String, String> environment = new HashMap<>();

    public final int kv(String... args) {
        environment.put("KV_SERVER", server);
        Streams streams = new Streams(
                new ByteArrayInputStream(input),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                terminal,
                environment);
        return Kv.run(streams, args);
    }

    public final int kvAgainst(Function<Request, @Nullable Reply> handler, String... args)
            throws IOException {
        try (ScriptedServer node = ScriptedServer.node(handler)) {
            server = node.address().toString();
            return kv(args);
        }
    }

    final int kvAgainstCoordinator(Reply reply, String... args) throws IOException {
        try (ScriptedServer coordinator = ScriptedServer.coordinator(request -> reply)) {
            server = coordinator.address().toString();
            return kv(args);
        }
    }

    public final String out() {
        return out.toString(UTF_8);
    }

    public final String err() {
        return err.toString(UTF_8);
    }
}
