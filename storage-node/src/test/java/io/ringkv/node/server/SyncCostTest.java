package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

class SyncCostTest {
    private final AtomicLong clock = new AtomicLong();

    @TempDir
    private Path dir;

    @Test
    void a_slow_disk_gets_one_line_with_the_rate_of_a_single_client() throws IOException {
        assertThat(SyncCost.noticeFor(dir, () -> clock.addAndGet(20_000_000)).orElseThrow())
                .contains("takes 20 ms", "at most 50 writes/s")
                .hasLineCount(1);
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void a_fast_disk_gets_none() throws IOException {
        assertThat(SyncCost.noticeFor(dir, () -> clock.addAndGet(1_000_000))).isEmpty();
    }
}
