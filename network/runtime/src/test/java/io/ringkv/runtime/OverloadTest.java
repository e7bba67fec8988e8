package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.Purpose;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.flow.GlobalInFlightLimit;
import io.ringkv.runtime.flow.Pipeline;
import io.ringkv.transport.ReadSlice;
import io.ringkv.transport.Turns;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Many clients with deep pipelines get all their replies, while the process keeps few requests in flight. */
@Timeout(60)
@Tag("thorough")
class OverloadTest {
    private static final int CLIENTS = 50;
    private static final int DEPTH = 1_000;

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failure::set);
    private final TestActor actor = new TestActor(loop.network(), 0);
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        loop.close();
        assertThat(failure.get()).isNull();
    }

    /** All requests have arrived before the loop reads the first. */
    private void runPipelinedGets(String key) throws IOException {
        loop.bind("127.0.0.1", 0);
        for (int i = 0; i < CLIENTS; i++) {
            sockets.add(new Socket("127.0.0.1", loop.boundPort()));
            sockets.get(i).getOutputStream().write(repeated("GET " + key + "\n"));
        }
        loop.run(actor);
        byte[] replies = repeated("VALUE " + key.length() + "\r\n" + key + "\r\n");
        for (Socket socket : sockets) {
            socket.setSoTimeout(30_000);
            assertThat(socket.getInputStream().readNBytes(replies.length)).isEqualTo(replies);
        }
    }

    private static byte[] repeated(String text) {
        return text.repeat(DEPTH).getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void few_requests_are_in_flight() throws IOException {
        runPipelinedGets("later");

        assertThat(actor.peakDelayed.get())
                .isLessThanOrEqualTo(GlobalInFlightLimit.IN_FLIGHT_MAX
                        + CLIENTS * GlobalInFlightLimit.SHORT_PIPELINE);
    }

    @Test
    void throttled_requests_do_not_count_toward_the_input_budget() throws IOException {
        AtomicLong inputBytesWhileThrottled = new AtomicLong(-1);
        actor.eachTurn(() -> {
            if (actor.requests.get() >= CLIENTS * GlobalInFlightLimit.SHORT_PIPELINE) {
                inputBytesWhileThrottled.compareAndSet(-1, loop.memory().used(Purpose.INPUT));
            }
        });

        // With lines of 16 bytes, every read ends at a line end, so no request is incomplete.
        runPipelinedGets("later-still");

        assertThat(inputBytesWhileThrottled.get()).isZero();
    }

    @Test
    void turns_stay_short() throws IOException {
        AtomicLong before = new AtomicLong();
        AtomicLong peakRequestsPerTurn = new AtomicLong();
        actor.eachTurn(() -> {
            long requests = actor.requests.get();
            peakRequestsPerTurn.accumulateAndGet(requests - before.getAndSet(requests), Math::max);
        });

        runPipelinedGets("k");

        // A client may get one slice of requests for the rest of its last read, and one for the
        // next read.
        assertThat(peakRequestsPerTurn.get())
                .isLessThanOrEqualTo(
                        ReadSlice.ITERATION_REQUESTS_MAX + 2 * CLIENTS * ReadSlice.REQUESTS_MIN);
    }

    @Test
    void a_turn_has_few_reads_that_may_return_large_values() throws IOException {
        AtomicLong before = new AtomicLong();
        AtomicLong peakRequestsPerTurn = new AtomicLong();
        TestActor large = new TestActor(loop.network(), 1_000_000);
        large.eachTurn(() -> {
            long requests = large.requests.get();
            peakRequestsPerTurn.accumulateAndGet(requests - before.getAndSet(requests), Math::max);
        });
        loop.bind("127.0.0.1", 0);
        for (int i = 0; i < CLIENTS; i++) {
            sockets.add(new Socket("127.0.0.1", loop.boundPort()));
            sockets.get(i).getOutputStream().write("GET k\n".getBytes(StandardCharsets.US_ASCII));
        }
        loop.run(large);
        Wait.until(() -> before.get() == CLIENTS);

        assertThat(peakRequestsPerTurn.get()).isLessThanOrEqualTo(8);
    }

    @Test
    void waiting_connections_are_accepted_in_one_turn() throws IOException {
        AtomicLong firstAccepts = new AtomicLong();
        actor.eachTurn(() -> firstAccepts.compareAndSet(0, actor.accepts.get()));

        runPipelinedGets("k");

        assertThat(firstAccepts).hasValue(CLIENTS);
    }

    /** Like a pipeline that resumes at each flush, this output keeps starting new turns. */
    @Test
    void sockets_are_read_between_turns_that_start_each_other() throws IOException {
        loop.bind("127.0.0.1", 0);
        loop.run(actor);
        Socket client = new Socket("127.0.0.1", loop.boundPort());
        sockets.add(client);
        Wait.until(() -> actor.accepts.get() == 1);
        Turns turns = loop.connections().turns();
        AtomicLong turnsBeforeRead = new AtomicLong();
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> sent = new CompletableFuture<>();
        loop.execute(any -> turns.written(new Turns.Output() {
            @Override
            public void flush() {
                started.complete(null);
                sent.join();
                if (actor.requests.get() == 0) {
                    turnsBeforeRead.incrementAndGet();
                    turns.written(this);
                }
            }
        }));
        started.join();
        client.getOutputStream().write("GET k\n".getBytes(StandardCharsets.US_ASCII));
        sent.complete(null);
        Wait.until(() -> actor.requests.get() == 1);

        assertThat(turnsBeforeRead).hasValueLessThan(10);
    }

    @Test
    void a_closed_pipeline_is_subtracted_from_the_global_count_once() {
        GlobalInFlightLimit limit = new GlobalInFlightLimit();
        limit.add(GlobalInFlightLimit.IN_FLIGHT_MAX - 1);
        Pipeline pipeline = new Pipeline(Limits.DEFAULT, limit, (sequence, reply) -> {});
        pipeline.arrived(Request.of(Verb.PING));
        assertThat(limit.throttles(DEPTH)).isTrue();
        assertThat(limit.throttles(1)).isFalse();

        pipeline.release();
        pipeline.release();

        assertThat(limit.throttles(DEPTH)).isFalse();
        limit.add(1);
        assertThat(limit.throttles(DEPTH)).isTrue();
    }
}
