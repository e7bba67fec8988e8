package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.directory.ShardDirectories;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.Problems;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

class ShardCountTest {
    @TempDir
    private Path dir = Path.of("");

    private ShardCount choose(String... options) {
        Problems problems = new Problems();
        NodeSettings settings = CommandLine.populateCommand(
                        new NodeOptions(),
                        Stream.concat(Stream.of("--max-value-bytes=1024"), Stream.of(options))
                                .toArray(String[]::new))
                .read(
                        problems,
                        null,
                        CommandLine.populateCommand(new ListenOptions(), "--data-dir=" + dir)
                                .read(problems, Address.FIRST_PORT),
                        List.of());
        assertThat(problems.all()).isEmpty();
        return ShardCount.choose(settings, new ShardDirectories(dir), false);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 4096, 1",
        "2, 4096, 1",
        "4, 4096, 3",
        "8, 4096, 7",
        "16, 4096, 14",
        "64, 4096, 17",
        "16, 256, 1"
    })
    void a_new_directory_gets_as_many_shards_as_cores_and_heap_allow(
            int cores, long heapMib, int shards) {
        assertThat(ShardCount.suitedTo(cores, heapMib << 20, 1 << 20)).isEqualTo(shards);
    }

    @Test
    void each_shard_gets_the_heap_for_the_largest_value() {
        assertThat(ShardCount.suitedTo(16, 4L << 30, 64 << 20)).isEqualTo(9);
    }

    @Test
    void an_existing_directory_keeps_its_one_shard_and_is_not_changed() {
        assertThat(choose()).isEqualTo(new ShardCount(1, 1));
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void the_number_is_saved_and_surplus_shards_run_until_their_directories_are_deleted() {
        ShardDirectories directories = new ShardDirectories(dir);
        assertThat(choose("--shards=2")).isEqualTo(new ShardCount(2, 2));
        assertThat(choose()).isEqualTo(new ShardCount(2, 2));
        directories.create(1);

        assertThat(choose("--shards=1")).isEqualTo(new ShardCount(1, 2));
        directories.delete(1);
        assertThat(choose()).isEqualTo(new ShardCount(1, 1));
    }

    @Test
    void a_size_limit_keeps_the_saved_shards() {
        choose("--shards=2");

        assertThat(choose("--max-store-bytes=100000000")).isEqualTo(new ShardCount(2, 2));
    }

    @Test
    void a_damaged_count_is_refused_until_the_option_replaces_it() throws IOException {
        Files.writeString(Files.createDirectory(dir.resolve("shards")).resolve("count"), "two");

        assertThatThrownBy(this::choose).hasMessageContaining("is damaged");
        assertThat(choose("--shards=2")).isEqualTo(choose());
    }
}
