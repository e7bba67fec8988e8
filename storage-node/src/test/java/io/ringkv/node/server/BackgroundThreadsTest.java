package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.Background;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.transport.ActorLoop;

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
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    private final ActorLoop loop = ActorLoop.create("loop", Limits.DEFAULT, failures::add);
    private final BackgroundThreads background = new BackgroundThreads(loop, 1L << 30);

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

    private Background.WorkHandle begin(Consumer<Background.CoreAccess> work) {
        return background.submit(new Background.Work() {
            @Override
            public void run(Background.CoreAccess core) {
                work.accept(core);
            }

            @Override
            public void onFinished(long now) {
                saw("ended");
            }
        });
    }

    private void saw(String what) {
        String thread = Thread.currentThread().getName();
        seen.add(what + (thread.startsWith("loop") ? " on the loop" : " on " + thread));
    }

    @Test
    void work_has_a_thread_of_its_own_and_its_questions_and_end_are_turns() throws Exception {
        begin(core -> {
            saw("ran");
            core.runOnLoop(() -> saw("asked"));
            saw("went on");
        });
        assertThat(seen.take()).isEqualTo("ran on script");
        assertThat(seen.take()).isEqualTo("asked on the loop");
        assertThat(seen.take()).isEqualTo("went on on script");
        assertThat(seen.take()).isEqualTo("ended on the loop");
        assertThat(failures).isEmpty();
    }

    @Test
    void work_that_is_told_to_end_learns_of_it_and_gets_no_more_answers() throws Exception {
        Background.WorkHandle begun = begin(core -> {
            while (!core.isCancelled()) {
                Thread.onSpinWait();
            }
            try {
                core.runOnLoop(() -> saw("asked"));
            } catch (Background.WorkCancelledException e) {
                saw("refused");
            }
        });
        begun.cancel();
        assertThat(seen.take()).isEqualTo("refused on script");
        assertThat(seen.take()).isEqualTo("ended on the loop");
    }

    @Test
    void an_error_in_the_work_ends_the_node() throws Exception {
        IllegalStateException error = new IllegalStateException("a bug");
        begin(core -> {
            throw error;
        });
        assertThat(failures.take()).hasCause(error);
        assertThat(seen).isEmpty();
    }

    @Test
    void work_that_waits_for_a_loop_that_has_ended_ends_too() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        begin(core -> {
            awaitHere(closed);
            try {
                core.runOnLoop(() -> saw("asked"));
            } catch (Background.WorkCancelledException e) {
                saw("refused");
            }
        });
        loop.close();
        closed.countDown();
        background.close();
        assertThat(seen.take()).isEqualTo("refused on script");
    }

    private static void awaitHere(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            // The thread was interrupted before it waited; its next call to the event loop detects
            // that.
            Thread.currentThread().interrupt();
        }
    }
}
