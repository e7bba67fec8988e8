package io.ringkv.cli.inline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.ScriptedServer;
import io.ringkv.client.core.ClientCallback;
import io.ringkv.client.core.ClientCore;
import io.ringkv.client.core.ClientRequest;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.client.core.Route;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** A real client core on real sockets, driven by the calling thread. */
class CallerLoopTest {
    private static final Limits LIMITS =
            Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING);
    private static final long TIMEOUT_NANOS = 20_000_000_000L;

    private static final class RecordingCallback implements ClientCallback {
        private @Nullable Reply reply;
        private String failure = "";

        boolean isDone() {
            return reply != null || !failure.isEmpty();
        }

        @Override
        public void replied(Reply received) {
            reply = received;
        }

        @Override
        public void unknown(String text) {
            failure = "unknown: " + text;
        }

        @Override
        public void unreachable(String text) {
            failure = "unreachable: " + text;
        }
    }

    private static RecordingCallback send(Address server, Request request, long nanos)
            throws InterruptedException {
        RecordingCallback result = new RecordingCallback();
        try (CallerLoop loop = new CallerLoop(LIMITS, null)) {
            ClientSettings settings = ClientSettings.of("test", List.of(server));
            ClientCore core = new ClientCore(settings, loop, new SplittableRandom(1));
            core.submit(
                    System.nanoTime(), ClientRequest.of(request, Route.of(request), nanos), result);
            loop.runUntil(core, result::isDone);
        }
        return result;
    }

    private static Request get() {
        return Request.builder(Verb.GET).argument("k").build();
    }

    @Test
    void aValueLargerThanAnyBufferIsSentAndReceived() throws Exception {
        byte[] value = new byte[900_000];
        new SplittableRandom(7).nextBytes(value);
        try (ScriptedServer node =
                ScriptedServer.node(request -> Reply.value(request.requiredValue()))) {
            Request put = Request.builder(Verb.PUT).argument("k").value(value).build();
            RecordingCallback result = send(node.address(), put, TIMEOUT_NANOS);
            assertThat(result.reply).isNotNull();
            assertThat(result.reply.block()).isEqualTo(value);
        }
    }

    @Test
    void aConnectionThatBreaksIsOpenedAgain() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        try (ScriptedServer node = ScriptedServer.node(request ->
                attempts.incrementAndGet() < 3 ? null : Reply.value("v".getBytes(UTF_8)))) {
            RecordingCallback result = send(node.address(), get(), TIMEOUT_NANOS);
            assertThat(result.reply).isNotNull();
            assertThat(attempts).hasValue(3);
        }
    }

    @Test
    void aServerWithAnotherProtocolIsReportedAsUnreachable() throws Exception {
        try (ServerSocket smtpServer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread greeter = new Thread(() -> greetAll(smtpServer));
            greeter.start();
            Address address = new Address("127.0.0.1", smtpServer.getLocalPort());
            assertThat(send(address, get(), TIMEOUT_NANOS).failure)
                    .startsWith("unreachable: cannot reach " + address);
            smtpServer.close();
            greeter.join();
        }
    }

    private static void greetAll(ServerSocket smtpServer) {
        try {
            while (true) {
                try (Socket socket = smtpServer.accept()) {
                    InputStream in = socket.getInputStream();
                    socket.getOutputStream().write("220 mail.example\r\n".getBytes(UTF_8));
                    for (int c = in.read(); c >= 0; ) {
                        c = in.read();
                    }
                }
            }
        } catch (IOException e) {
            // Closed: the test is over.
        }
    }

    @Test
    void aRefusedConnectionAndAnUnknownNameGiveDifferentErrors() throws Exception {
        assertThat(send(new Address("127.0.0.1", 1), get(), TIMEOUT_NANOS).failure)
                .contains("it refuses connections");
        assertThat(send(new Address("no.such.invalid", 1), get(), TIMEOUT_NANOS).failure)
                .contains("its name cannot be resolved");
    }

    @Test
    void anInterruptEndsTheWait() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Address address = new Address("127.0.0.1", silent.getLocalPort());
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> send(address, get(), TIMEOUT_NANOS))
                    .isInstanceOf(InterruptedException.class);
        }
    }
}
