package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tests the memory limit for incomplete requests on real sockets, with clients that stall mid-request and clients that
 * finish.
 */
@Timeout(60)
@Tag("thorough")
class InputBudgetTest {
    private static final int VALUE_BYTES = 1 << 20;
    private static final int PARTIAL_BYTES = 1_000_000;

    private static final String PUT = "PUT --length=" + VALUE_BYTES + " k\n";

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final AtomicReference<Long> peakBytes = new AtomicReference<>(0L);
    private final AtomicReference<Long> heldBytes = new AtomicReference<>(0L);
    private final List<Socket> open = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();

    /** Three values fit. */
    private final MemoryBudget budget = new MemoryBudget(8 << 20);

    private final ServerLoop loop = ServerLoop.create(budget, clock::get, failure::set);
    private final TestActor actor = new TestActor(loop.network(), 0);

    @BeforeEach
    void start() throws IOException {
        actor.eachTurn(() -> {
            heldBytes.set(budget.used(Purpose.INPUT));
            peakBytes.accumulateAndGet(budget.used(Purpose.INPUT), Math::max);
        });
        loop.bind("127.0.0.1", 0);
        loop.run(actor);
    }

    @AfterEach
    void end() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
        loop.close();
        assertThat(failure).hasNullValue();
        assertThat(peakBytes.get()).isLessThanOrEqualTo(budget.limitAlone(Purpose.INPUT));
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", loop.boundPort());
        socket.setSoTimeout(50_000);
        open.add(socket);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String line(Socket socket) throws IOException {
        String line = new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                .readLine();
        return String.valueOf(line);
    }

    private Socket sendIncompleteRequest() throws IOException {
        Socket socket = connect();
        send(socket, PUT + "x".repeat(PARTIAL_BYTES));
        return socket;
    }

    private void fillBudget() throws IOException {
        sendIncompleteRequest();
        sendIncompleteRequest();
        sendIncompleteRequest();
        awaitHeld(3L * PARTIAL_BYTES);
        actor.awaitReads();
    }

    private void awaitHeld(long bytes) {
        Wait.until(() -> heldBytes.get() >= bytes);
    }

    /** Sends one more byte of each request, and waits until the process has counted them. */
    private void drip(List<Socket> sockets) throws IOException {
        for (Socket socket : sockets) {
            send(socket, "x");
        }
        actor.awaitReads();
    }

    private static void assertServedAfter(Socket socket, int sent) throws IOException {
        send(socket, "x".repeat(VALUE_BYTES - sent) + "\n");
        assertThat(line(socket)).isEqualTo("PONG");
    }

    @Test
    void stalledClientsAreClosedToFreeMemoryForActiveOnes() throws IOException {
        fillBudget();
        clock.addAndGet(InputBudget.STALLED_NANOS);
        for (Socket late : List.of(sendIncompleteRequest(), sendIncompleteRequest())) {
            assertServedAfter(late, PARTIAL_BYTES);
        }
        assertThat(actor.disconnects).hasValueBetween(1, 3);
    }

    @Test
    void aClientThatKeepsSendingIsNotClosed() throws IOException {
        fillBudget();
        Socket slow = open.get(0);
        clock.addAndGet(InputBudget.STALLED_NANOS);
        drip(List.of(slow));
        sendIncompleteRequest();
        sendIncompleteRequest();
        Wait.until(() -> actor.disconnects.get() == 2);
        assertServedAfter(slow, PARTIAL_BYTES + 1);
    }

    @Test
    void withoutStalledClientsTheNewRequestIsRejected() throws IOException {
        fillBudget();
        clock.addAndGet(InputBudget.STALLED_NANOS - 1);
        Socket fourth = connect();
        send(fourth, "@a " + PUT + "x".repeat(PARTIAL_BYTES));
        assertThat(line(fourth)).startsWith("@a ERR BUSY OVERLOADED ");
    }

    @Test
    void aLargeRequestWaitsForMemoryWhileAnOperatorIsServed() throws IOException {
        Reservation ofAnotherShard = budget.openAccount().reservation(Purpose.COMMANDS);
        ofAnotherShard.add(budget.totalBytes() - budget.reserveBytes() - VALUE_BYTES / 4);
        Socket large = connect();
        send(large, PUT + "x".repeat(100_000));
        Wait.until(() -> budget.waits() == 1);

        Socket operator = connect();
        send(operator, "@1 PING\n");
        assertThat(line(operator)).isEqualTo("@1 PONG");
        ofAnotherShard.releaseAll();
        assertServedAfter(large, 100_000);
    }

    @Test
    void stalledClientsAreClosedWhenAnotherShardLacksMemory() throws IOException {
        fillBudget();
        clock.addAndGet(InputBudget.STALLED_NANOS);
        budget.countWait();
        Wait.until(() -> actor.disconnects.get() == 2);
    }

    @Test
    void aRequestThatIsServedHoldsNothing() throws IOException {
        for (int i = 0; i < 10; i++) {
            assertServedAfter(sendIncompleteRequest(), PARTIAL_BYTES);
        }
        assertThat(actor.disconnects).hasValue(0);
        Socket last = connect();
        send(last, "@1 PING\n");
        assertThat(line(last)).isEqualTo("@1 PONG");
    }

    @Test
    void aClosedConnectionHoldsNothing() throws IOException {
        fillBudget();
        for (Socket socket : open) {
            socket.close();
        }
        Wait.until(() -> heldBytes.get() == 0);
    }

    @Test
    void incompleteLinesCountToo() throws IOException {
        Socket socket = connect();
        send(socket, "GET " + "x".repeat(4000));
        awaitHeld(4000);
    }

    /** Clients that trickle a few bytes now and then must not lock out all others. */
    @Test
    void tricklingClientsAreEventuallyClosed() throws IOException {
        fillBudget();
        clock.addAndGet(InputBudget.SLOW_NANOS);
        drip(open);
        Socket completeSender = connect();
        send(completeSender, PUT + "x".repeat(VALUE_BYTES) + "\n");
        assertThat(line(completeSender)).isEqualTo("PONG");
    }

    @Test
    void requestsBehindABlockingCommandCount() throws IOException {
        Socket waiting = connect();
        send(waiting, "*3\r\n$5\r\nBLPOP\r\n$5\r\nnever\r\n$1\r\n0\r\n" + "PING\r\n".repeat(5_000));
        awaitHeld(30_000);
        waiting.close();
        Wait.until(() -> actor.cancelledWaits.get() > 0);
    }

    /** Returns an MGET whose keys lie in many slots. The actor does not answer it if the first is "never". */
    private static String mget(String firstKey, int keys) {
        return "*" + (keys + 1) + "\r\n$4\r\nMGET\r\n$5\r\n" + firstKey + "\r\n"
                + IntStream.range(20_001, 20_000 + keys)
                        .mapToObj(key -> "$5\r\n" + key + "\r\n")
                        .collect(Collectors.joining());
    }

    @Test
    void largeCommandsCountUntilTheirReply() throws IOException {
        String command = mget("never", 5_500);
        send(connect(), command);
        awaitHeld(1_200_000);
        send(connect(), command);
        awaitHeld(2_400_000);
        Socket third = connect();
        send(third, command);
        assertThat(line(third)).startsWith("-TRYAGAIN large commands");
        send(third, mget("first", 2));
        assertThat(line(third)).isEqualTo("*2");
    }

    @Test
    void aClientThatWaitsForALargeCommandIsNotStalled() throws IOException {
        String command = "*401\r\n$4\r\nMGET\r\n$5\r\nnever\r\n"
                + IntStream.range(1_000, 1_399)
                        .mapToObj(key -> "$3004\r\n" + key + "k".repeat(3_000) + "\r\n")
                        .collect(Collectors.joining());
        send(connect(), command);
        send(connect(), command);
        awaitHeld(2_400_000);
        actor.awaitReads();
        clock.addAndGet(InputBudget.STALLED_NANOS);

        budget.countWait();
        actor.awaitReads();

        assertThat(actor.disconnects).hasValue(0);
    }

    @Test
    void aCompletedCommandHoldsNothing() throws IOException {
        Socket socket = connect();
        send(socket, mget("first", 4_000));
        assertThat(line(socket)).isEqualTo("*4000");
        actor.awaitReads();
        assertThat(heldBytes.get()).isZero();
    }

    @Test
    void aRedisClientThatDisconnectsAfterWaitingAbandonsItsRequests() throws IOException {
        Socket textClient = connect();
        Socket redisClient = connect();
        send(textClient, "GET never\n");
        send(redisClient, "*2\r\n$3\r\nGET\r\n$5\r\nnever\r\n");
        Wait.until(() -> actor.requests.get() == 2);
        long before = actor.ticks.get();
        Wait.until(() -> actor.ticks.get() > before + 10);
        textClient.close();
        actor.awaitReads();
        assertThat(actor.abandonments).hasValue(0);
        redisClient.close();
        Wait.until(() -> actor.abandonments.get() == 1);
    }

    @Test
    void anAbandonedPushIsNeitherExecutedNorAnswered() throws IOException {
        Socket client = connect();
        send(client, "*1\r\n$4\r\nPING\r\nSET held 1\r\nLPUSH queue job\r\n");
        Wait.until(() -> actor.requests.get() > 0);
        long before = actor.ticks.get();
        Wait.until(() -> actor.ticks.get() > before + 10);
        client.shutdownOutput();
        assertThat(client.getInputStream().readAllBytes())
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("+PONG\r\n+OK\r\n");
        assertThat(actor.requests).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MGET held b\r\nSET a 1\r\n", "GET held\r\nRENAME a b\r\n"})
    void aWriteThatWaitsForEarlierCommandsIsAbandonedWithThem(String commands) throws IOException {
        Socket client = connect();
        send(client, "*1\r\n$4\r\nPING\r\n" + commands);
        Wait.until(() -> actor.requests.get() > 0);
        long before = actor.ticks.get();
        Wait.until(() -> actor.ticks.get() > before + 10);
        long started = actor.requests.get();
        client.shutdownOutput();
        Wait.until(() -> actor.disconnects.get() == 1);
        assertThat(actor.requests).hasValue(started);
    }
}
