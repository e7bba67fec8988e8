package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Tests one event loop on real sockets, with raw text as netcat would send it. */
@Timeout(30)
class ActorLoopTest {
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failure::set);
    private TestActor actor = new TestActor(loop.network(), 0);

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
        loop.close();
    }

    private void start(int valueBytes) throws IOException {
        actor = new TestActor(loop.network(), valueBytes);
        loop.bind("127.0.0.1", 0);
        loop.run(actor);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", loop.boundPort());
        open.add(socket);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
    }

    /** Reads up to this many characters, skipping carriage returns. */
    private static String read(Socket socket, int length) throws IOException {
        StringBuilder text = new StringBuilder();
        InputStream in = new BufferedInputStream(socket.getInputStream());
        for (int c = in.read(); c >= 0; c = in.read()) {
            if (c != '\r') {
                text.append((char) c);
            }
            if (text.length() == length) {
                break;
            }
        }
        return text.toString();
    }

    private static String readAll(Socket socket) throws IOException {
        return read(socket, Integer.MAX_VALUE);
    }

    /** Like {@code printf 'GET a\nGET b\n' | nc}: sends everything, half-closes the socket, and reads the replies. */
    private String netcat(String text) throws IOException {
        Socket socket = connect();
        send(socket, text);
        socket.shutdownOutput();
        return readAll(socket);
    }

    @Test
    void the_age_of_a_turn_is_never_below_zero_while_turns_end_on_another_thread()
            throws IOException {
        start(0);
        AtomicBoolean done = new AtomicBoolean();
        runTurnsUntil(done);
        long minAgeNanos = Long.MAX_VALUE;
        for (int i = 0; i < 2_000_000; i++) {
            minAgeNanos = Math.min(minAgeNanos, loop.turnAgeNanos());
        }
        done.set(true);
        assertThat(minAgeNanos).isNotNegative();
    }

    private void runTurnsUntil(AtomicBoolean done) {
        loop.execute(current -> {
            if (!done.get()) {
                runTurnsUntil(done);
            }
        });
    }

    @Test
    void aHalfClosedConnectionIsServedToItsEndAndThenClosed() throws Exception {
        start(0);
        assertThat(netcat("GET a\nGET b\n")).isEqualTo("VALUE 1\na\nVALUE 1\nb\n");
        assertThat(netcat("GET later\r\nGET b\r\n")).isEqualTo("VALUE 5\nlater\nVALUE 1\nb\n");
        Wait.until(() -> actor.disconnects.get() == 2);
    }

    @Test
    void everyRequestOfALongPipelineGetsItsReplyInOrder() throws Exception {
        start(0);
        StringBuilder requests = new StringBuilder();
        StringBuilder replies = new StringBuilder();
        for (int i = 10_000; i < 30_000; i++) {
            String key = i % 1000 == 7 ? "later" + i : "k" + i;
            requests.append("GET ").append(key).append('\n');
            replies.append("VALUE ")
                    .append(key.length())
                    .append('\n')
                    .append(key)
                    .append('\n');
        }
        Socket socket = connect();
        Thread writer = new Thread(() -> {
            try {
                send(socket, requests.toString());
                socket.shutdownOutput();
            } catch (IOException e) {
                failure.set(e);
            }
        });
        writer.start();
        assertThat(readAll(socket)).isEqualTo(replies.toString());
        writer.join();
        assertThat(failure).hasNullValue();
    }

    @Test
    void aRedisCommandWithMoreKeysThanThePipelineLimitGetsItsWholeReply() throws Exception {
        start(0);
        int keys = 3 * Limits.DEFAULT.pipelineRequestsMax();
        StringBuilder command = new StringBuilder("*" + (keys + 1) + "\r\n$4\r\nMGET\r\n");
        StringBuilder replies = new StringBuilder("*" + keys + "\n");
        for (int i = 0; i < keys; i++) {
            String key = "k" + (10_000 + i);
            command.append("$6\r\n").append(key).append("\r\n");
            replies.append("$6\n").append(key).append('\n');
        }
        Socket socket = connect();
        send(socket, command.toString());
        assertThat(read(socket, replies.length())).isEqualTo(replies.toString());
        send(socket, "*1\r\n$4\r\nPING\r\n");
        assertThat(read(socket, 6)).isEqualTo("+PONG\n");
    }

    @Test
    void aRedisPortTakesALineOfWordsAsAnInlineCommand() throws Exception {
        start(0);
        Socket socket = new Socket("127.0.0.1", loop.bind("127.0.0.1", 0, PortKind.REDIS));
        open.add(socket);
        send(socket, "GET \"a b\"\r\nPUT k v\n");
        socket.shutdownOutput();
        assertThat(readAll(socket))
                .isEqualTo(
                        "$3\na b\n-ERR unknown command 'PUT', with args beginning with: 'k' 'v' \n");
    }

    @Test
    void requestsReadTogetherShareOneTurn() throws Exception {
        start(0);
        Socket socket = connect();
        send(socket, "GET a\n".repeat(500));
        read(socket, 500 * "VALUE 1\na\n".length());
        assertThat(actor.turns.get() - actor.ticks.get()).isLessThan(50);
    }

    @Test
    void bytesThatComeOneByOneMakeTheSameRequests() throws Exception {
        start(0);
        Socket socket = connect();
        socket.setTcpNoDelay(true);
        for (char c : "GET a\n\nGET --key-length=3 \nb\nc\n".toCharArray()) {
            send(socket, String.valueOf(c));
            Thread.yield();
        }
        assertThat(read(socket, 20)).isEqualTo("VALUE 1\na\nVALUE 3\nb\nc\n".substring(0, 20));
    }

    @Test
    void aBrowserGetsAnHttpErrorAndIsDisconnected() throws Exception {
        start(0);
        Socket socket = connect();
        send(socket, "GET /a HTTP/1.1\r\nHost: x\r\n\r\nGET a\r\n");
        assertThat(readAll(socket)).startsWith("HTTP/1.1 400 ").doesNotContain("VALUE");
        assertThat(actor.requests.get()).isZero();
    }

    @Test
    void errorRepliesKeepTheOrderOfTheRequests() throws Exception {
        start(0);
        String[] lines = netcat("GET later\nNONSENSE\nGET b\n").split("\n");
        assertThat(lines[0]).isEqualTo("VALUE 5");
        assertThat(lines[2]).startsWith("ERR FATAL UNKNOWN_COMMAND");
        assertThat(lines[4]).isEqualTo("b");
    }

    @Test
    void anErrorThatClosesTheConnectionIsTheLastReply() throws Exception {
        start(0);
        Socket socket = connect();
        send(socket, "GET later\nGET " + "x".repeat(132_000) + "\nGET c\n");
        String all = readAll(socket);
        assertThat(all).startsWith("VALUE 5\nlater\nERR FATAL TOO_LARGE");
        assertThat(actor.requests.get()).isEqualTo(1);
    }

    @Test
    void taggedRepliesMayComeOutOfOrderOnceNegotiated() throws Exception {
        start(0);
        assertThat(netcat("HELLO --ooo 1\n@1 GET later\n@2 GET b\n"))
                .isEqualTo("OK\n@2 VALUE 1\nb\n@1 VALUE 5\nlater\n");
    }

    @Test
    void aTruncatedRequestGetsAnError() throws Exception {
        start(0);
        assertThat(netcat("@7 PUT --length=1000000 k\nthe beg"))
                .startsWith("@7 ERR FATAL SYNTAX : the connection ended within the block");
        assertThat(netcat("GET later\nGET b"))
                .startsWith(
                        "VALUE 5\nlater\nERR FATAL SYNTAX : the connection ended before the end");
        assertThat(netcat("PUT --length=99999999999 k\n")).startsWith("ERR FATAL TOO_LARGE");
        assertThat(netcat("PUT --length=2000000 k\nthe beg")).startsWith("ERR FATAL TOO_LARGE");
        assertThat(netcat("GET a\n\r\n  ")).isEqualTo("VALUE 1\na\n");
    }

    @Test
    void quitGetsTheLastReplyAndCloses() throws Exception {
        start(0);
        Socket socket = connect();
        send(socket, "GET later\nQUIT\nGET c\n");
        assertThat(readAll(socket)).isEqualTo("VALUE 5\nlater\nOK\n");
    }

    @Test
    void helpComesFromTheVerbTable() throws Exception {
        start(0);
        assertThat(netcat("HELP get\n"))
                .startsWith("* SYNTAX : GET ")
                .contains("* EXAMPLE : GET user:alice\n")
                .endsWith("OK\n");
        assertThat(netcat("HELP\n")).contains("* PUT : ").doesNotContain("* REPLICATE");
        assertThat(netcat("HELP GTE\n")).contains("UNKNOWN_COMMAND").contains("HELP GET?");
    }

    @Test
    void anUnimplementedVerbIsRejectedAsUnsupported() throws Exception {
        start(0);
        assertThat(netcat("MDELETE a\n")).startsWith("ERR FATAL UNSUPPORTED").contains("MDELETE");
    }

    @Test
    void aClientThatDoesNotReadBlocksOnlyItself() throws Exception {
        int valueBytes = 1 << 20;
        start(valueBytes);
        Socket slow = connect();
        Thread writer = new Thread(() -> {
            try {
                send(slow, "GET a\nGET later\n".repeat(50_000));
            } catch (IOException e) {
                // The test closes the socket in the middle of this write.
            }
        });
        writer.start();
        Wait.until(() -> actor.requests.get() > 0);
        long ticks = actor.ticks.get();
        Wait.until(() -> actor.ticks.get() > ticks + 10);
        assertThat(actor.requests.get()).isLessThan(200);
        Socket other = connect();
        send(other, "GET b\n");
        assertThat(read(other, 14)).isEqualTo("VALUE " + valueBytes + "\n");
        slow.close();
        writer.join();
    }

    @Test
    void inFlightRequestsPerConnectionAreBounded() throws Exception {
        start(0);
        Socket socket = connect();
        send(socket, "GET later\n".repeat(5_000));
        assertThat(read(socket, 5_000 * 14)).hasSize(70_000);
        assertThat(actor.peakDelayed.get()).isLessThanOrEqualTo(1024);
    }

    @Test
    void aMalformedMessageClosesItsConnectionAlone() throws Exception {
        start(0);
        Socket bad = connect();
        send(bad, "CONFIRM --epoch=1 --round=1\n");
        assertThat(readAll(bad)).isEmpty();
        Wait.until(() -> actor.disconnects.get() == 1);
        assertThat(netcat("GET a\n")).isEqualTo("VALUE 1\na\n");
        assertThat(failure).hasNullValue();
    }

    @Test
    void anActorThatThrowsGetsNoMoreEvents() throws Exception {
        start(0);
        Socket socket = connect();
        send(socket, "DELETE a\nGET b\n");
        Wait.until(() -> failure.get() != null);
        assertThat(failure.get()).hasMessage("a bug");
        assertThat(actor.requests.get()).isEqualTo(1);
    }

    @Test
    void aPortInUseIsReportedWithAdvice() throws Exception {
        start(0);
        try (ServerLoop second = ServerLoop.create("second", Limits.DEFAULT, failure::set)) {
            assertThatThrownBy(() -> second.bind("127.0.0.1", loop.boundPort()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot listen on 127.0.0.1:" + loop.boundPort())
                    .hasMessageContaining("another process");
        }
    }

    @Test
    void aFailedConnectIsReportedAsADisconnect() throws Exception {
        start(0);
        loop.execute(a -> loop.network().connect("127.0.0.1", 1));
        Wait.until(() -> actor.disconnects.get() == 1);
        loop.execute(a -> loop.network().connect("no-such-host.invalid", 1));
        Wait.until(() -> actor.disconnects.get() == 2);
    }

    /** Closing a socket with unread input resets the connection, which discards undelivered replies. */
    @Test
    void repliesArriveAlthoughTheClientKeepsSendingAfterAFatalLine() throws Exception {
        start(4_096);
        Socket socket = connect();
        String requests = "GET k\n".repeat(500) + "PUT --length=nonsense k\n";
        send(socket, requests);
        Thread writer = new Thread(() -> {
            try {
                send(socket, "GET more\n".repeat(100_000));
            } catch (IOException closed) {
                // The server has closed the connection.
            }
        });
        writer.start();
        Wait.until(() -> actor.requests.get() == 500);
        actor.awaitReads();
        String received = readAll(socket);
        writer.join();
        assertThat(received.split("VALUE 4096", -1)).hasSize(501);
        assertThat(received).contains("ERR FATAL");
    }

    @Test
    void betweenServersLinesMayBeLongerThanThoseOfClients() throws Exception {
        start(0);
        Socket socket = connect();
        String longLine = "@x INCR --by=" + "x".repeat(132_000) + " k\n";
        send(socket, "HELLO --role=node 1\n");
        assertThat(read(socket, 3)).startsWith("OK");
        send(socket, longLine);
        assertThat(read(socket, 7)).isEqualTo("@x PONG");
        assertThat(netcat(longLine)).contains("TOO_LARGE");
    }

    @Test
    void pendingWorkDoesNotStarveSocketReads() throws IOException {
        start(0);
        Socket socket = connect();
        send(socket, "@1 PING\n");
        assertThat(read(socket, 8)).isEqualTo("@1 PONG\n");
        AtomicLong turnsWaited = new AtomicLong();
        actor.eachTurn(() -> {
            actor.isBusy = actor.requests.get() == 1;
            // The loop itself sends, so that the count starts with the request in the socket.
            if (actor.isBusy && turnsWaited.getAndIncrement() == 0) {
                assertThatCode(() -> send(socket, "@1 PING\n")).doesNotThrowAnyException();
            }
        });
        assertThat(read(socket, 8)).isEqualTo("@1 PONG\n");
        assertThat(turnsWaited).hasValueLessThan(1_000);
    }

    @Test
    void pendingWorkWithOutputDoesNotStarveSocketReads() throws IOException {
        start(0);
        Socket socket = connect();
        send(socket, "@1 PING\n");
        assertThat(read(socket, 8)).isEqualTo("@1 PONG\n");
        Socket receiver = connect();
        send(receiver, "@1 PING\n");
        assertThat(read(receiver, 8)).isEqualTo("@1 PONG\n");
        AtomicLong turnsWaited = new AtomicLong();
        actor.eachTurn(() -> {
            actor.isBusy = actor.requests.get() == 2;
            if (actor.isBusy) {
                loop.network().push(actor.lastAccepted, Push.of("CURSOR"));
                if (turnsWaited.getAndIncrement() == 0) {
                    assertThatCode(() -> send(socket, "@1 PING\n")).doesNotThrowAnyException();
                }
            }
        });
        assertThat(read(socket, 8)).isEqualTo("@1 PONG\n");
        assertThat(turnsWaited).hasValueLessThan(1_000);
    }

    /** The actor's reply has no item for the queued command. */
    @Test
    void aReplyThatCannotBeEncodedClosesOnlyItsConnection() throws Exception {
        start(0);
        assertThat(netcat("MULTI\nSET a 1\nEXEC\n")).doesNotContain("count=");
        assertThat(netcat("@1 PING\n")).startsWith("@1 PONG");
        assertThat(failure).hasNullValue();
    }

    @Test
    void a_redis_client_gets_the_replies_before_one_that_never_comes() throws IOException {
        start(0);
        Socket socket = connect();

        send(socket, "*2\r\n$3\r\nGET\r\n$1\r\na\r\n*2\r\n$3\r\nGET\r\n$5\r\nnever\r\n");

        assertThat(read(socket, 5)).isEqualTo("$1\na\n");
    }
}
