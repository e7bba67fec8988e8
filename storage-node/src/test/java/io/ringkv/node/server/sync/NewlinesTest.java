package io.ringkv.node.server.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

class NewlinesTest {
    @Test
    void lines_are_sent_until_it_is_stopped() throws InterruptedException {
        BlockingQueue<String> sent = new LinkedBlockingQueue<>();
        Newlines newlines = new Newlines(sent::add, Duration.ofMillis(1));

        assertThat(sent.take() + sent.take()).isEqualTo("\n\n");
        newlines.stop();

        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("sync-newlines");
    }
}
