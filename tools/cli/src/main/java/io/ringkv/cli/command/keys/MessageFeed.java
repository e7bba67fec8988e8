package io.ringkv.cli.command.keys;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Feed;
import io.ringkv.cli.command.output.Csv;
import io.ringkv.cli.command.output.Json;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Runs a Redis command that subscribes, and prints each message on a line. */
public final class MessageFeed extends Feed {
    private static final Set<String> COMMANDS =
            Set.of("subscribe", "psubscribe", "ssubscribe", "monitor");

    private final PrintStream out;
    private final OutputFormat format;
    private final boolean toTerminal;
    private final Consumer<String> warn;
    private long countMax = Long.MAX_VALUE;
    private long count;
    private boolean isEstablished;

    /** @param warn writes a message to stderr */
    public MessageFeed(
            PrintStream out, OutputFormat format, boolean toTerminal, Consumer<String> warn) {
        super(warn);
        this.out = out;
        this.format = format;
        this.toTerminal = toTerminal;
        this.warn = warn;
    }

    /** Whether the Redis command of this name is followed by messages. */
    public static boolean subscribes(String name) {
        return COMMANDS.contains(name.toLowerCase(Locale.ROOT));
    }

    void limitTo(long messages) {
        countMax = messages;
    }

    /** Prints messages until the thread is interrupted, the output is closed or the limit is reached. */
    public void run(ClusterClient cluster, List<byte[]> command) {
        run(cluster, Request.builder(Verb.CALL).value(RespArray.encode(command)).build(), null);
    }

    @Override
    protected boolean isEstablished() {
        return isEstablished;
    }

    @Override
    protected boolean isDone() {
        return out.checkError() || count >= countMax;
    }

    @Override
    protected void subscribed(String node, boolean afterFailure) {
        warn.accept("subscribed at " + node
                + (isEstablished ? "; messages may have been missed" : "; Ctrl-C exits"));
        isEstablished = true;
    }

    @Override
    public void pushed(Push push) {
        boolean hasChannel = push.event().equals("MESSAGE");
        byte[] message = push.block();
        // A later version may have more events.
        if (message == null
                || !hasChannel && !push.event().equals("MONITOR")
                || count >= countMax) {
            return;
        }
        switch (format) {
            case table ->
                out.print((hasChannel ? oneLine(ChangeSubscriber.key(push)) + " " : "")
                        + oneLine(message) + "\n");
            case raw -> {
                out.writeBytes(TerminalEscaper.escapeIf(toTerminal, message));
                out.print("\n");
            }
            case json, jsonl -> out.print(Json.write(document(push, hasChannel)) + "\n");
            case csv -> csv(document(push, hasChannel));
        }
        count++;
    }

    private static String oneLine(byte[] bytes) {
        return TerminalEscaper.escape(bytes).replace("\n", "\\n");
    }

    private static Map<String, Object> document(Push push, boolean hasChannel) {
        Map<String, Object> document = new LinkedHashMap<>();
        if (hasChannel) {
            document.put("channel", Json.bytes(ChangeSubscriber.key(push)));
        }
        String pattern = push.field("pattern");
        if (pattern != null) {
            document.put("pattern", pattern);
        }
        document.put("message", Json.bytes(Objects.requireNonNull(push.block())));
        return document;
    }

    private void csv(Map<String, Object> document) {
        if (count == 0) {
            out.print(Csv.line(document.keySet()) + "\n");
        }
        String line = Csv.line(document.values().stream()
                .map(cell -> cell instanceof Map ? Json.write(cell) : cell)
                .toList());
        out.print((toTerminal ? TerminalEscaper.escape(line) : line) + "\n");
    }
}
