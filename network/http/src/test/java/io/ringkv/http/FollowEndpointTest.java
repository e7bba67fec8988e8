package io.ringkv.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.TestPorts;
import io.ringkv.runtime.process.ListenOptions.Http;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.LogFormat;
import io.ringkv.runtime.process.ServerSecret;
import io.ringkv.runtime.tls.ServerTls;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;

/** How an actor's pushes reach an HTTP client. */
@Timeout(30)
class FollowEndpointTest {
    private static final int VALUE_BYTES = 100_000;

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failure::set);
    private final FeedActor feed = new FeedActor(loop.network());
    private int port;
    private ServerTls plain;
    private HttpPort http;

    /** An actor that records its requests, and through which the test sends pushes. */
    private static final class FeedActor implements Actor {
        final Network network;
        final BlockingQueue<Request> received = new LinkedBlockingQueue<>();
        final BlockingQueue<Long> closed = new LinkedBlockingQueue<>();
        long connection;

        FeedActor(Network network) {
            this.network = network;
        }

        @Override
        public void request(long now, long from, long sequence, Request request) {
            connection = from;
            network.sendReply(from, sequence, Reply.ok());
            received.add(request);
        }

        @Override
        public void disconnected(long now, long ended) {
            closed.add(ended);
        }

        @Override
        public void start(long now) {}

        @Override
        public void accepted(long now, long accepted) {}

        @Override
        public void connected(long now, long opened) {}

        @Override
        public void reply(long now, long from, Reply reply) {}

        @Override
        public void push(long now, long from, Push push) {}

        @Override
        public void tick(long now) {}

        @Override
        public void endTurn(long now) {}
    }

    @BeforeEach
    void start() throws IOException {
        loop.run(feed);
        port = TestPorts.next();
        plain = ServerTls.open(null, "");
        http = HttpPort.open(
                new Listen(
                        "127.0.0.1",
                        5001,
                        null,
                        Path.of(""),
                        ServerSecret.random(),
                        null,
                        LogFormat.TEXT,
                        Duration.ZERO,
                        new Http("127.0.0.1", port, List.of()),
                        null),
                plain,
                5001,
                1 << 20,
                loop.memory(),
                new HealthEndpoint(loop, Request.of(Verb.STATS), reply -> ""),
                List.of(),
                List.of(new FollowEndpoint(loop)));
    }

    @AfterEach
    void close() {
        http.close();
        plain.close();
        loop.close();
        assertThat(failure.get()).isNull();
    }

    private Socket send(String request) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private void push(Push push) {
        loop.execute(actor -> feed.network.push(feed.connection, push));
    }

    private static String nextData(BufferedReader lines) throws IOException {
        String line = lines.readLine();
        while (!line.startsWith("data:")) {
            line = lines.readLine();
        }
        return line;
    }

    @Test
    void changes_are_sent_as_events_until_the_client_disconnects() throws Exception {
        String cursor = "abc";
        try (Socket socket = send(
                        "POST /v1/follow?prefix=a%20b&database=1 HTTP/1.1\r\nHost: localhost\r\n"
                                + "Content-Length: 3\r\n\r\n" + cursor);
                BufferedReader lines = new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            Request received = feed.received.take();
            assertThat(received.argument(0)).isEqualTo("a b");
            assertThat(received.database()).isEqualTo(1);
            assertThat(received.value()).asString(StandardCharsets.UTF_8).isEqualTo(cursor);
            push(Push.of("GAP").with("slots", "1-2"));
            push(Push.of("CURSOR").withBlock(new byte[] {'c'}));
            assertThat(nextData(lines)).isEqualTo("data: {\"slots\":\"1-2\"}");
            assertThat(nextData(lines)).isEqualTo("data: {\"behind\":0}");
        }
        assertThat(feed.closed.take()).isEqualTo(feed.connection);
    }

    @Test
    void the_actor_learns_how_much_a_client_leaves_unread() throws Exception {
        try (Socket socket =
                send("GET /v1/follow HTTP/1.1\r\nHost: localhost\r\nLast-Event-ID: xyz\r\n\r\n")) {
            assertThat(feed.received.take().value())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("xyz");
            BlockingQueue<Long> unsent = new LinkedBlockingQueue<>();
            long unsentNow = 0;
            while (unsentNow < 10 * VALUE_BYTES) {
                push(Push.of("END").withText("x".repeat(VALUE_BYTES)));
                loop.execute(actor -> unsent.add(feed.network.unsentBytes(feed.connection)));
                unsentNow = unsent.take();
            }
            loop.execute(actor -> feed.network.close(feed.connection));
            BufferedReader lines = new BufferedReader(
                    new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(nextData(lines)).contains("\"why\":\"xxx");
        }
    }
}
