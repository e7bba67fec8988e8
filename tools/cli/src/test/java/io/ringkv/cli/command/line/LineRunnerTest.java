package io.ringkv.cli.command.line;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.KvCommands;
import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.ClusterClients;
import io.ringkv.cli.command.invocation.NoInput;
import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.client.ScriptedServer;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Runs lines as the interactive shell submits them. */
class LineRunnerTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PrintStream stdout = new PrintStream(out, true, UTF_8);
    private final Streams streams = new Streams(
            new ByteArrayInputStream(new byte[0]),
            stdout,
            new PrintStream(err, true, UTF_8),
            true,
            Map.of());

    private final LineSource source = new LineSource(
            new NoInput("no test"), List.of(), Prompter.at(streams), false, List::of);

    private static byte[] line(String line) {
        return (line + "\n").getBytes(UTF_8);
    }

    @Test
    void aPipeGetsNoMessageInPlaceOfAMissingValue() throws IOException {
        try (ScriptedServer node = ScriptedServer.node(request -> Reply.notFound());
                ClusterClient cluster = ClusterClients.of(node.address(), Duration.ofSeconds(5))) {
            LineRunner runner =
                    new LineRunner(cluster, streams, OutputFormat.table, source, new KvCommands());
            runner.runLine(line("get nokey"), stdout, true);
            assertThat(out.toString(UTF_8)).isEmpty();
            assertThat(err.toString(UTF_8)).isEqualTo("kv: there is no nokey\n");
            runner.runLine(line("get nokey"), stdout, false);
            assertThat(out.toString(UTF_8)).isEqualTo("NOT_FOUND\n");
        }
    }

    /** The shell can prompt on its terminal, although its lines cannot read stdin. */
    @Test
    void theShellAsksBeforeALossIsAcceptedOrANodeRemoved() throws IOException {
        Item lost = Item.of("REASON").with("slots", "7").with("next", "accept-loss");
        Reply status =
                Reply.ok().with("health", "UNAVAILABLE").with("epoch", "5").withItem(lost);
        List<String> questions = new ArrayList<>();
        Deque<String> typed = new ArrayDeque<>(List.of("no", "yes", "y", "no", "no"));
        Prompter prompter = new Prompter() {
            @Override
            public boolean isInteractive() {
                return true;
            }

            @Override
            public String prompt(String question) {
                questions.add(question);
                return typed.remove();
            }
        };
        try (ScriptedServer coordinator = ScriptedServer.coordinator(
                        request -> request.verb() == Verb.STATUS ? status : Reply.ok());
                ClusterClient cluster =
                        ClusterClients.of(coordinator.address(), Duration.ofSeconds(5))) {
            List<String> common = List.of("--server=" + coordinator.address());
            LineSource shell =
                    new LineSource(new NoInput("a test"), common, prompter, false, List::of);
            LineRunner runner =
                    new LineRunner(cluster, streams, OutputFormat.table, shell, new KvCommands());
            runner.runLine(line("accept-loss"), stdout, false);
            assertThat(err.toString(UTF_8)).contains("nothing was changed");
            assertThat(coordinator.requests()).noneMatch(r -> r.verb() == Verb.ACCEPT_LOSS);
            runner.runLine(line("accept-loss"), stdout, false);
            runner.runLine(line("ACCEPT_LOSS 5"), stdout, false);
            assertThat(coordinator.requests())
                    .filteredOn(r -> r.verb() == Verb.ACCEPT_LOSS)
                    .hasSize(2);
            runner.runLine(line("remove n1"), stdout, false);
            runner.runLine(line("REMOVE_NODE n1"), stdout, false);
            assertThat(coordinator.requests()).noneMatch(r -> r.verb() == Verb.REMOVE_NODE);
            assertThat(questions).hasSize(5).allMatch(q -> q.endsWith("Continue? [y/N] "));
        }
    }

    @Test
    void theMissingBytesOfABlockAreCounted() throws IOException {
        try (ScriptedServer node = ScriptedServer.node(request -> Reply.ok());
                ClusterClient cluster = ClusterClients.of(node.address(), Duration.ofSeconds(5))) {
            LineRunner runner =
                    new LineRunner(cluster, streams, OutputFormat.table, source, new KvCommands());
            assertThat(runner.runLine(line("put --length=5 k"), stdout, false)).isFalse();
            assertThat(runner.missingBlockBytes()).isEqualTo(5);
            runner.runLine(line("he"), stdout, false);
            assertThat(runner.missingBlockBytes()).isEqualTo(2);
            assertThat(runner.runLine(line("lo"), stdout, false)).isTrue();
            assertThat(runner.missingBlockBytes()).isZero();
        }
    }

    @Test
    void aBatchIsSentOnceItsLastLineArrives() throws IOException {
        try (ScriptedServer node = ScriptedServer.node(request -> Reply.ok());
                ClusterClient cluster = ClusterClients.of(node.address(), Duration.ofSeconds(5))) {
            LineRunner runner =
                    new LineRunner(cluster, streams, OutputFormat.table, source, new KvCommands());
            runner.runLine(line("BATCH --count=2"), stdout, false);
            runner.runLine(line("PUT {a}x 1"), stdout, false);
            assertThat(runner.waitsForBatch()).isTrue();
            runner.runLine(line("PUT {a}y 1"), stdout, false);
            runner.runLine(line("GET {a}y"), stdout, false);
            assertThat(node.requests())
                    .filteredOn(request -> request.verb().isData())
                    .extracting(Request::verb)
                    .containsExactly(Verb.BATCH, Verb.GET);
        }
    }

    /** {@code get k | wc -c} must count only the value's bytes; on a screen, a newline is added. */
    @Test
    void aPipeGetsExactlyTheBytesOfAValue() throws IOException {
        Reply value = Reply.value("abc".getBytes(UTF_8));
        try (ScriptedServer node = ScriptedServer.node(request -> value);
                ClusterClient cluster = ClusterClients.of(node.address(), Duration.ofSeconds(5))) {
            LineRunner runner =
                    new LineRunner(cluster, streams, OutputFormat.table, source, new KvCommands());
            runner.runLine(line("get k"), stdout, true);
            assertThat(out.toString(UTF_8)).isEqualTo("abc");
            runner.runLine(line("get k"), stdout, false);
            assertThat(out.toString(UTF_8)).isEqualTo("abcabc\n");
        }
    }

    /**
     * The interrupted write is waiting for a new primary. A later retry would overwrite the value that the user writes
     * next.
     */
    @Test
    void anInterruptedWriteIsNotRetried() throws IOException {
        Thread caller = Thread.currentThread();
        List<String> puts = Collections.synchronizedList(new ArrayList<>());
        Function<Request, Reply> handler = request -> {
            if (request.verb() != Verb.PUT) {
                return Reply.notFound();
            }
            puts.add(new String(request.requiredValue(), UTF_8));
            if (puts.size() > 1) {
                return Reply.ok().with("v", "3.1");
            }
            caller.interrupt();
            return Reply.error(ErrorCode.UNAVAILABLE, "its primary is changing");
        };
        try (ScriptedServer node = ScriptedServer.node(handler::apply);
                ClusterClient cluster = ClusterClients.of(node.address(), Duration.ofSeconds(5))) {
            LineRunner runner =
                    new LineRunner(cluster, streams, OutputFormat.table, source, new KvCommands());
            runner.runLine(line("PUT k old"), stdout, false);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(err.toString(UTF_8)).contains("interrupted");
            runner.runLine(line("PUT k new"), stdout, false);
            for (int i = 0; i < 30; i++) {
                runner.runLine(line("GET k"), stdout, false);
                LockSupport.parkNanos(10_000_000L);
            }
            assertThat(puts).containsExactly("old", "new");
        }
    }
}
