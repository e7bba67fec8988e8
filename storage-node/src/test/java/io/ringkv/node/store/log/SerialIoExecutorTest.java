package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.store.log.segment.SerialIoExecutor;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

class SerialIoExecutorTest {
    @Test
    void the_thread_is_in_the_group_that_has_opened_the_store() {
        ThreadGroup server = new ThreadGroup("server");
        Executor executor = CompletableFuture.supplyAsync(
                        SerialIoExecutor::thread, open -> new Thread(server, open).start())
                .join();

        ThreadGroup group = CompletableFuture.supplyAsync(
                        () -> Thread.currentThread().getThreadGroup(), executor)
                .join();

        assertThat(group).isSameAs(server);
    }
}
