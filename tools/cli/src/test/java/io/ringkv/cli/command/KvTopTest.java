package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.output.Output;
import io.ringkv.client.ScriptedServer;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** {@code kv top} against a server whose counters grow by a thousand between two polls. Its only node is n1. */
class KvTopTest extends InProcessKv {
    private final AtomicInteger polls = new AtomicInteger();

    private @Nullable Reply reply(Request request) {
        return switch (request.verb()) {
            case STATUS -> Reply.ok().with("health", "HEALTHY").with("epoch", "3");
            case REBALANCE -> {
                int left = 100 - 20 * polls.get();
                yield Reply.ok().with("copies", Integer.toString(left)).with("moves", "running");
            }
            case STATS -> {
                int poll = polls.getAndIncrement();
                yield Reply.ok()
                        .withItem(Item.of("writes", Integer.toString(5_000 + 1_000 * poll)))
                        .withItem(Item.of("keys-primary", "7"));
            }
            default -> null;
        };
    }

    private int top(String... words) throws IOException {
        try (ScriptedServer scripted = ScriptedServer.coordinator(this::reply)) {
            server = scripted.address().toString();
            return kv(words);
        }
    }

    @Test
    void countersAreShownAsRates() throws IOException {
        assertThat(top("top", "--interval=500ms", "--output=json")).isZero();
        assertThat(out()).containsPattern("\"writes/s\":[12][0-9]{3},");
        assertThat(out()).contains("\"keys\":7").contains("\"copies-to-move\":60");
    }

    @Test
    void pendingMovesAreShownWithATimeEstimate() throws IOException {
        assertThat(top("top", "--interval=500ms")).isZero();
        assertThat(out()).contains("60 slot replicas to move").containsPattern("about [0-9]+ s");
    }

    @Test
    void countSetsTheNumberOfReports() throws IOException {
        assertThat(top("top", "--interval=50ms", "--count=3", "--output=raw")).isZero();
        assertThat(out().lines()).hasSize(3).allMatch(line -> line.startsWith("n1\t"));
        assertThat(top("top", "--interval=soon")).isEqualTo(ExitCode.USAGE);
        assertThat(top("top", "--count=-1")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void pollingStopsWhenStdoutIsClosed() throws IOException {
        OutputStream closed = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
        try (ScriptedServer scripted = ScriptedServer.coordinator(this::reply)) {
            Streams streams = new Streams(
                    InputStream.nullInputStream(),
                    Output.to(closed),
                    new PrintStream(err, false, UTF_8),
                    false,
                    Map.of("KV_SERVER", scripted.address().toString()));
            Kv.run(streams, "top", "--interval=1ms", "--count=100000");
        }
        assertThat(polls.get()).isLessThan(10);
    }
}
