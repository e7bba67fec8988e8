package io.ringkv.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HistogramChartTest {
    private static void add(LoadStats stats, Operation operation, int count, long micros) {
        for (int i = 0; i < count; i++) {
            stats.recordLatency(operation, micros * 1_000);
        }
    }

    @Test
    void each_bucket_shows_its_share_of_reads_and_writes() {
        LoadStats stats = new LoadStats();
        add(stats, Operation.READ, 750, 150);
        add(stats, Operation.READ, 250, 200);
        add(stats, Operation.WRITE, 500, 400);
        add(stats, Operation.WRITE, 499, 1_900);
        add(stats, Operation.WRITE, 1, 9_000);
        assertThat(LatencyBucket.of(stats))
                .containsExactly(
                        new LatencyBucket(200, 1_000, 0),
                        new LatencyBucket(500, 0, 500),
                        new LatencyBucket(1_000, 0, 0),
                        new LatencyBucket(2_000, 0, 499),
                        new LatencyBucket(5_000, 0, 0),
                        new LatencyBucket(10_000, 0, 1));
        assertThat(HistogramChart.of(LatencyBucket.of(stats)))
                .containsExactly(
                        "",
                        "       up to           reads                          writes",
                        "      0.2 ms  100.0 %  ####################",
                        "      0.5 ms                                  50.0 %  ##########",
                        "        1 ms",
                        "        2 ms                                  49.9 %  ##########",
                        "        5 ms",
                        "       10 ms                                   0.1 %");
    }

    @Test
    void without_latencies_there_is_nothing_to_draw() {
        assertThat(HistogramChart.of(LatencyBucket.of(new LoadStats()))).isEmpty();
    }
}
