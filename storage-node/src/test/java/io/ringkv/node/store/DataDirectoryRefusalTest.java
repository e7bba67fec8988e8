package io.ringkv.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.log.LogConfig;
import io.ringkv.node.store.log.LogStore;
import io.ringkv.node.store.rocksdb.RocksDbConfig;
import io.ringkv.node.store.rocksdb.RocksDbStore;
import io.ringkv.protocol.Formats;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** When opening a data directory is refused, and with which message. */
class DataDirectoryRefusalTest {

    private static final OpenOptions N1 = new OpenOptions("n1", null, false, StoreKind.ROCKSDB);
    private static final int REFUSED = 3;

    @TempDir
    Path temp;

    private Path directory;

    @BeforeEach
    void setDirectory() {
        directory = temp.resolve("data of n1");
    }

    private DataDirectory open(OpenOptions options) {
        return DataDirectory.open(directory, options);
    }

    @Test
    void a_second_process_is_refused_with_the_holder_the_reason_and_advice() {
        try (DataDirectory first = open(N1)) {
            assertThatThrownBy(() -> open(N1))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(directory.toString())
                    .hasMessageContaining("process " + ProcessHandle.current().pid())
                    .hasMessageContaining("two servers in one would destroy it")
                    .hasMessageContaining("stop that one");
            assertThat(first.nodeId()).isEqualTo("n1");
        }
        open(N1).close();
    }

    /** Another process, which opens the directory as a node does. */
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] directory) {
            try {
                DataDirectory.open(Path.of(directory[0]), N1).close();
            } catch (StoreException e) {
                System.exit(REFUSED);
            }
        }
    }

    private int exitCodeOfOtherProcess() throws Exception {
        return new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        directory.toString())
                .start()
                .waitFor();
    }

    /** A POSIX file lock is released as soon as the process closes any descriptor of the file. */
    @Test
    void a_second_try_in_the_same_process_leaves_the_directory_locked() throws Exception {
        try (DataDirectory held = open(N1)) {
            assertThat(held.nodeId()).isEqualTo("n1");
            assertRefused(N1, "is in use by process " + ProcessHandle.current().pid());
            assertThat(exitCodeOfOtherProcess()).isEqualTo(REFUSED);
        }
        assertThat(exitCodeOfOtherProcess()).isZero();
    }

    @Test
    void a_lock_without_a_process_id_is_attributed_to_another_process() throws IOException {
        Files.createDirectories(directory);
        try (FileChannel other = FileChannel.open(
                        directory.resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                FileLock lock = other.lock()) {
            assertThat(lock.isValid()).isTrue();
            assertRefused(N1, "is in use by another process: two servers in one");
        }
    }

    @Test
    void another_node_and_another_cluster_are_refused_in_one_line() {
        open(new OpenOptions("n1", "c1", false, StoreKind.ROCKSDB)).close();
        assertRefused(
                new OpenOptions("n2", "c1", false, StoreKind.ROCKSDB),
                "belongs to node n1, not to n2");
        assertRefused(
                new OpenOptions("n1", "c2", false, StoreKind.ROCKSDB),
                "belongs to cluster c1, not to c2");
    }

    @Test
    void a_node_joins_one_cluster_once() {
        try (DataDirectory data = open(N1)) {
            assertThat(data.clusterId()).isNull();
            data.joinCluster("c1");
            data.joinCluster("c1");
            assertThatThrownBy(() -> data.joinCluster("c2"))
                    .hasMessageContaining("belongs to cluster c1");
        }
        try (DataDirectory data = open(N1)) {
            assertThat(data.clusterId()).isEqualTo("c1");
        }
    }

    @Test
    void a_newer_format_is_refused_in_one_line() throws IOException {
        open(N1).close();
        int later = Formats.CURRENT + 1;
        editIdentity("format=1", "format=" + later);
        assertRefused(
                N1,
                "has format " + later + ", and this program knows formats up to "
                        + Formats.CURRENT);
    }

    @Test
    void a_log_store_directory_has_format_2_so_that_older_versions_refuse_it() throws IOException {
        open(new OpenOptions("n1", null, false, StoreKind.LOG)).close();
        assertThat(Files.readString(directory.resolve("identity.properties")))
                .startsWith("format=2\n");
    }

    @Test
    void a_damaged_identity_is_refused_in_one_line() throws IOException {
        open(N1).close();
        editIdentity("node-id=n1", "node-id=n3");
        assertRefused(N1, "is damaged or was edited");
    }

    @Test
    void a_store_without_an_identity_is_refused_in_one_line() throws IOException {
        try (DataDirectory data = open(N1);
                RocksDbStore store = RocksDbStore.open(data.storePath(), RocksDbConfig.DEFAULT)) {
            Rows.put(store, 1, "a", "1");
        }
        Files.delete(directory.resolve("identity.properties"));
        assertRefused(N1, "holds a store but no identity.properties");
    }

    @Test
    void a_store_of_another_kind_is_refused_and_stays_as_it_is() {
        OpenOptions log = new OpenOptions("n1", null, false, StoreKind.LOG);
        OpenOptions memory = new OpenOptions("n1", null, false, StoreKind.MEMORY);
        try (DataDirectory data = open(log);
                LogStore store =
                        LogStore.open(data.storePath(), LogConfig.ofThisProcess(() -> 1))) {
            Rows.put(store, 1, "a", "1");
        }
        assertRefused(N1, "was written with --store=log, and this start has --store=rocksdb");
        assertRefused(memory, "holds a store on disk");
        try (DataDirectory data = open(log);
                LogStore store =
                        LogStore.open(data.storePath(), LogConfig.ofThisProcess(() -> 1))) {
            assertThat(data.health()).isEqualTo(StoreHealth.INTACT);
            assertThat(Rows.get(store, 1, "a")).isEqualTo("1");
        }
    }

    @Test
    void a_rocksdb_directory_cannot_be_opened_as_a_log_store() {
        try (DataDirectory data = open(N1);
                RocksDbStore store = RocksDbStore.open(data.storePath(), RocksDbConfig.DEFAULT)) {
            Rows.put(store, 1, "a", "1");
        }
        assertRefused(
                new OpenOptions("n1", null, false, StoreKind.LOG),
                "was written with --store=rocksdb, and this start has --store=log");
    }

    @Test
    void a_directory_that_cannot_be_made_is_refused_in_one_line() {
        directory = Path.of("/proc/self/data");
        assertRefused(N1, "cannot create the data directory at /proc/self/data");
    }

    @Test
    void names_that_would_break_the_file_are_refused() {
        for (String nodeId : List.of("", "a b", "a\nclean-stop=true", "x".repeat(129))) {
            assertThatThrownBy(() -> new OpenOptions(nodeId, null, false, StoreKind.ROCKSDB))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private void assertRefused(OpenOptions options, String reason) {
        assertThatThrownBy(() -> open(options)).isInstanceOfSatisfying(StoreException.class, e -> {
            assertThat(e).hasMessageContaining(reason);
            assertThat(e.getMessage()).doesNotContain("\n");
            assertThat(e.kind()).isIn((Object[]) Kind.values());
        });
    }

    private void editIdentity(String from, String to) throws IOException {
        Path file = directory.resolve("identity.properties");
        String text = Files.readString(file);
        assertThat(text).contains(from);
        Files.writeString(file, text.replace(from, to));
    }
}
