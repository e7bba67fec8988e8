package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.protocol.message.Message;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Tests the memory limit for unread replies on real sockets, with many clients that never read and some that do. */
@Timeout(60)
@Tag("thorough")
class OutputBudgetTest {
    private static final int VALUE_BYTES = 1 << 20;
    private static final String VALUE_LINE = "VALUE " + VALUE_BYTES + "\r\n";
    private static final long BYTES_MAX = 16L << 20;
    private static final int NON_READERS = 30;

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final List<Socket> open = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private final MemoryBudget budget = new MemoryBudget(BYTES_MAX * 3 / 2);
    private final ServerLoop loop = ServerLoop.create(budget, clock::get, failure::set);
    private final TestActor actor = new TestActor(loop.network(), VALUE_BYTES);

    @BeforeEach
    void start() throws IOException {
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
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", loop.boundPort());
        open.add(socket);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String line(DataInputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.indexOf("\n") < 0) {
            line.append((char) in.readByte());
        }
        return line.toString();
    }

    /** Reads this many values one after another, and retries when the reply is BUSY. */
    private void read(Socket socket, int values) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] value = new byte[VALUE_BYTES + 2];
        for (int got = 0; got < values; ) {
            send(socket, "GET a\n");
            String line = line(in);
            if (line.startsWith("ERR BUSY OVERLOADED")) {
                advanceClock(OutputBudget.STALLED_NANOS);
            } else {
                assertThat(line).isEqualTo(VALUE_LINE);
                in.readFully(value);
                got++;
            }
        }
    }

    private void connectNonReaders() throws IOException {
        for (int i = 0; i < NON_READERS; i++) {
            send(connect(), "GET a\n".repeat(40));
        }
    }

    private void advanceClock(long nanos) {
        clock.addAndGet(nanos);
        actor.awaitReads();
    }

    private void awaitClosed(int count) {
        while (actor.disconnects.get() < count) {
            advanceClock(OutputBudget.STALLED_NANOS);
        }
    }

    @Test
    void clientsThatNeverReadAreClosedAndAReaderIsServed() throws Exception {
        Socket reader = connect();
        connectNonReaders();
        read(reader, 50);
        awaitClosed(1);
        read(reader, 50);
        assertThat(actor.disconnects.get()).isLessThan(NON_READERS);
    }

    /** Sends reads whose replies fill the socket buffers, and then this many writes of 1 kB, without reading. */
    private CompletableFuture<Void> sendPipeline(Socket socket, int writes) throws IOException {
        socket.setSendBufferSize(64 << 10);
        String pipeline =
                "GET a\n".repeat(8) + ("PUT k " + "v".repeat(1_000) + "\n").repeat(writes);
        CompletableFuture<Void> sent = CompletableFuture.runAsync(
                () -> {
                    try {
                        send(socket, pipeline);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                work -> new Thread(work).start());
        while (!sent.isDone()) {
            advanceClock(OutputBudget.READ_AHEAD_AFTER_NANOS);
        }
        return sent;
    }

    @Test
    void aPipelineBeyondTheBudgetIsClosedInsteadOfHanging() throws IOException {
        assertThat(sendPipeline(connect(), 60_000)).isCompletedExceptionally();

        read(connect(), 20);
    }

    @Test
    void aWriteWhoseReplyIsDroppedIsNeverReportedAsUnapplied() throws IOException {
        int writes = 12;
        for (int i = 0; i < 16; i++) {
            send(connect(), "PUT --get later v\n".repeat(writes));
        }
        List<CompletableFuture<List<String>>> readers = open.stream()
                .map(socket -> CompletableFuture.supplyAsync(
                        () -> statusLines(socket, writes), work -> new Thread(work).start()))
                .toList();

        assertThat(readers)
                .flatMap(CompletableFuture::join)
                .contains(VALUE_LINE)
                .allMatch(line -> line.equals(VALUE_LINE) || line.startsWith("ERR UNKNOWN"));
    }

    private static List<String> statusLines(Socket socket, int count) {
        List<String> lines = new ArrayList<>();
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < count; i++) {
                lines.add(line(in));
                in.skipNBytes(lines.get(i).equals(VALUE_LINE) ? VALUE_BYTES + 2 : 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }

    @Test
    void unsentBytesNeverExceedTheLimit() throws Exception {
        AtomicReference<Long> peakBytes = new AtomicReference<>(0L);
        actor.eachTurn(() -> peakBytes.accumulateAndGet(budget.used(Purpose.OUTPUT), Math::max));
        connectNonReaders();
        awaitClosed(1);
        // The slack is for the reply lines around the values.
        assertThat(peakBytes.get()).isBetween(BYTES_MAX / 2, BYTES_MAX + (1 << 20));
    }

    @Test
    void aSlowReaderIsNotTakenForOneThatNeverReads() throws Exception {
        Socket slow = new Socket();
        open.add(slow);
        slow.setReceiveBufferSize(64 << 10);
        slow.connect(new InetSocketAddress("127.0.0.1", loop.boundPort()));
        send(slow, "GET later\n".repeat(11));
        DataInputStream in = new DataInputStream(slow.getInputStream());
        skipValues(in, 1);
        connectNonReaders();
        actor.awaitReads();
        for (int i = 0; i < 2; i++) {
            // Read more than the kernel must free in a send buffer before it wakes the writer.
            skipValues(in, 2);
            actor.awaitReads();
            advanceClock(OutputBudget.STALLED_NANOS / 2);
        }
        skipValues(in, 6);
        awaitClosed(1);
    }

    private static void skipValues(DataInputStream in, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            assertThat(line(in)).isEqualTo(VALUE_LINE);
            in.skipNBytes(VALUE_BYTES + 2);
        }
    }

    @Test
    void theObjectOfEachMatchedMessageIsReserved() throws Exception {
        read(connect(), 1);
        Message message = new Message(Message.Kind.PUBLISHED, new byte[1], new byte[1]);
        CompletableFuture<Long> reserved = new CompletableFuture<>();
        loop.execute(unused -> {
            for (int i = 0; i < 10_000; i++) {
                loop.network().deliver(actor.lastAccepted, message.matchedBy(new byte[1]));
            }
            reserved.complete(budget.used(Purpose.UNREAD_MESSAGES));
        });
        assertThat(reserved.get()).isGreaterThan(10_000 * 32);
    }

    @Test
    void theElementOfABlockingPopIsDeliveredBeyondTheBudget() throws IOException {
        Socket consumer = connect();
        budget.openAccount().reservation(Purpose.OUTPUT).add(budget.totalBytes() - VALUE_BYTES / 2);
        send(consumer, "*3\r\n$5\r\nBLPOP\r\n$5\r\nready\r\n$1\r\n0\r\n");

        assertThat(line(new DataInputStream(consumer.getInputStream())))
                .isEqualTo("$" + VALUE_BYTES + "\r\n");
    }
}
