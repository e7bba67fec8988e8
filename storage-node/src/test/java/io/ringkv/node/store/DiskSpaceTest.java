package io.ringkv.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

class DiskSpaceTest {

    @TempDir
    Path directory;

    private static final long MB = 1 << 20;

    @Test
    void the_usage_lies_between_an_empty_and_a_full_disk() {
        DiskSpace.DiskUsage usage = new DiskSpace(directory).usage();
        assertThat(usage.fraction()).isBetween(0.0, 1.0);
        assertThat(usage.usable()).isNotNegative();
        assertThat(new DiskSpace.DiskUsage(0, 0, 0).fraction()).isEqualTo(1);
    }

    private static boolean isFull(long megabytes, long freeMegabytes, boolean wasFull) {
        return new DiskSpace.DiskUsage((megabytes - freeMegabytes) * MB, freeMegabytes * MB, 0)
                .isFull(wasFull);
    }

    @Test
    void a_large_disk_is_full_at_95_percent_with_hysteresis() {
        assertThat(isFull(10_000, 501, false)).isFalse();
        assertThat(isFull(10_000, 499, false)).isTrue();
        assertThat(isFull(10_000, 550, true)).isTrue();
        assertThat(isFull(10_000, 601, true)).isFalse();
    }

    @Test
    void a_smaller_disk_is_full_when_pending_writes_would_not_fit() {
        assertThat(isFull(1_000, 193, false)).isFalse();
        assertThat(isFull(1_000, 191, false)).isTrue();
        assertThat(isFull(1_000, 215, true)).isTrue();
        assertThat(isFull(1_000, 217, true)).isFalse();
    }

    @Test
    void the_ballast_file_counts_as_free_space() {
        assertThat(new DiskSpace.DiskUsage(830 * MB, 170 * MB, 32 * MB).isFull(false))
                .isFalse();
        assertThat(new DiskSpace.DiskUsage(850 * MB, 150 * MB, 32 * MB).isFull(false))
                .isTrue();
    }

    @Test
    void a_very_small_disk_is_full_at_half() {
        assertThat(isFull(100, 100, false)).isFalse();
        assertThat(isFull(100, 51, false)).isFalse();
        assertThat(isFull(100, 49, false)).isTrue();
    }

    @Test
    void the_ballast_file_reserves_space_and_releases_it() {
        DiskSpace disk = new DiskSpace(directory);
        assertThat(disk.ballastBytes()).isZero();
        assertThat(disk.ensureBallast(3_000_000)).isTrue();
        assertThat(disk.ensureBallast(3_000_000))
                .as("the ballast already exists")
                .isTrue();
        assertThat(disk.ballastBytes()).isEqualTo(3_000_000);
        assertThat(disk.releaseBallast()).isTrue();
        assertThat(disk.releaseBallast()).isFalse();
        assertThat(disk.ballastBytes()).isZero();
    }

    @Test
    void no_ballast_is_made_on_a_disk_that_it_would_fill() {
        DiskSpace disk = new DiskSpace(directory);
        assertThat(disk.ensureBallast(disk.usage().usable() - 1)).isFalse();
        assertThat(disk.ballastBytes()).isZero();
    }
}
