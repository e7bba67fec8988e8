package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.Background;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.runtime.ServerLoop;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Proxy;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

@Timeout(30)
class BackgroundThreadsTest {
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final ServerLoop loop = ServerLoop.create("loop", Limits.DEFAULT, failures::add);
    private final BackgroundThreads background = new BackgroundThreads(loop);

    @BeforeEach
    void run() {
        // Only the event loop turns matter, so the actor does nothing at all.
        loop.run((Actor) Proxy.newProxyInstance(
                Actor.class.getClassLoader(),
                new Class<?>[] {Actor.class},
                (proxy, method, arguments) ->
                        method.getReturnType() == boolean.class ? false : null));
    }

    @AfterEach
    void close() {
        loop.close();
        background.close();
    }

    private Background.WorkHandle submit(Consumer<Background.CoreAccess> work) {
        return background.submit(new Background.Work() {
            @Override
            public void run(Background.CoreAccess core) {
                work.accept(core);
            }

            @Override
            public void onFinished(long now) {
                recordEvent("ended");
            }
        });
    }

    private void recordEvent(String event) {
        String thread = Thread.currentThread().getName();
        events.add(event + (thread.startsWith("loop") ? " on the loop" : " on " + thread));
    }

    @Test
    void work_runs_on_its_own_thread_and_its_callbacks_on_the_event_loop() throws Exception {
        submit(core -> {
            recordEvent("ran");
            core.runOnLoop(() -> recordEvent("asked"));
            recordEvent("went on");
        });
        assertThat(events.take()).isEqualTo("ran on script");
        assertThat(events.take()).isEqualTo("asked on the loop");
        assertThat(events.take()).isEqualTo("went on on script");
        assertThat(events.take()).isEqualTo("ended on the loop");
        assertThat(failures).isEmpty();
    }

    @Test
    void cancelled_work_sees_the_cancellation_and_its_callbacks_are_refused() throws Exception {
        Background.WorkHandle handle = submit(core -> {
            while (!core.isCancelled()) {
                Thread.onSpinWait();
            }
            try {
                core.runOnLoop(() -> recordEvent("asked"));
            } catch (Background.WorkCancelledException e) {
                recordEvent("refused");
            }
        });
        handle.cancel();
        assertThat(events.take()).isEqualTo("refused on script");
        assertThat(events.take()).isEqualTo("ended on the loop");
    }

    @Test
    void an_error_in_the_work_stops_the_node() throws Exception {
        IllegalStateException error = new IllegalStateException("a bug");
        submit(core -> {
            throw error;
        });
        assertThat(failures.take()).hasCause(error);
        assertThat(events).isEmpty();
    }

    @Test
    void work_that_waits_for_a_closed_event_loop_is_cancelled() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        submit(core -> {
            awaitLatch(closed);
            try {
                core.runOnLoop(() -> recordEvent("asked"));
            } catch (Background.WorkCancelledException e) {
                recordEvent("refused");
            }
        });
        loop.close();
        closed.countDown();
        background.close();
        assertThat(events.take()).isEqualTo("refused on script");
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            // The thread was interrupted before it waited; its next call to the event loop detects
            // that.
            Thread.currentThread().interrupt();
        }
    }
}
