package io.ringkv.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;

/** Logging while standard error blocks, like a terminal paused with Ctrl-S or a file on a busy disk. */
@Timeout(30)
class LogSetupTest {
    private final Logger log = LoggerFactory.getLogger(LogSetupTest.class);
    private final CountDownLatch released = new CountDownLatch(1);
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final PrintStream before = System.err;

    @BeforeEach
    void blockStandardError() {
        System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8) {
            @Override
            public void write(byte[] bytes, int from, int length) {
                try {
                    released.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                super.write(bytes, from, length);
            }
        });
    }

    @AfterEach
    void release() {
        released.countDown();
        LogSetup.flush();
        System.setErr(before);
    }

    @Test
    void server_logging_does_not_block_and_is_flushed_before_exit() {
        LogSetup.startAsync(LogFormat.TEXT);
        log.info("first");
        log.info("second");
        assertThat(written.size()).isZero();
        released.countDown();
        LogSetup.flush();
        assertThat(written.toString(StandardCharsets.UTF_8))
                .containsSubsequence("INFO  LogSetupTest first", "INFO  LogSetupTest second");
        log.info("third");
        assertThat(written.toString(StandardCharsets.UTF_8)).contains("third");
    }
}
