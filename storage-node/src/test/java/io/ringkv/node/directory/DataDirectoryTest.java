package io.ringkv.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.DamagedFiles;
import io.ringkv.node.store.Rows;
import io.ringkv.node.store.StoreKind;
import io.ringkv.node.store.rocksdb.RocksDbConfig;
import io.ringkv.node.store.rocksdb.RocksDbStore;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The identity of a data directory, and the health of its store after each kind of shutdown. */
class DataDirectoryTest {

    private static final OpenOptions N1 = new OpenOptions("n1", null, false, StoreKind.ROCKSDB);
    private static final OpenOptions N1_FSYNC =
            new OpenOptions("n1", null, true, StoreKind.ROCKSDB);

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

    /** Starts a node that writes a row, and leaves the directory as a killed process would. */
    private String useAndCrash(OpenOptions options) {
        try (DataDirectory data = open(options)) {
            writeARow(data);
            return data.dataId();
        }
    }

    private static void writeARow(DataDirectory data) {
        try (RocksDbStore store = RocksDbStore.open(data.storePath(), RocksDbConfig.DEFAULT)) {
            Rows.put(store, 1, "a", "1");
            store.sync();
        }
    }

    private StoreHealth healthNow() {
        try (DataDirectory data = open(N1)) {
            return data.health();
        }
    }

    /** Simulates a reboot of the machine since the directory was last used. */
    private void reboot() {
        setLastUptime(new Uptime("an earlier boot", Uptime.of(directory).mountId()));
    }

    private void setLastUptime(Uptime uptime) {
        IdentityFile file = new IdentityFile(directory.resolve("identity.properties"));
        Identity identity = file.load();
        Identity.LastUse use = identity.lastUse();
        file.save(
                identity.with(
                        new Identity.LastUse(uptime, use.cleanStop(), use.everyWriteSynced())),
                StoreKind.ROCKSDB);
    }

    @Test
    void without_a_store_option_the_existing_kind_is_used_and_a_new_directory_gets_a_log_store() {
        OpenOptions any = new OpenOptions("n1", null, false, null);
        try (DataDirectory data = open(any)) {
            assertThat(data.kind()).isEqualTo(StoreKind.LOG);
            StoreKind.ROCKSDB.open(data.storePath()).close();
        }
        try (DataDirectory data = open(any)) {
            assertThat(data.kind()).isEqualTo(StoreKind.ROCKSDB);
        }
    }

    @Test
    void a_new_directory_is_empty_and_its_identity_is_written_before_the_store() {
        try (DataDirectory data = open(new OpenOptions(null, "c1", false, StoreKind.ROCKSDB))) {
            assertThat(data.health()).isEqualTo(StoreHealth.EMPTY);
            assertThat(data.nodeId()).startsWith("n").hasSize(9);
            assertThat(data.clusterId()).isEqualTo("c1");
            assertThat(data.dataId()).startsWith("d").hasSize(17);
            assertThat(directory.resolve("identity.properties"))
                    .content()
                    .contains(
                            "node-id=" + data.nodeId(),
                            "data-id=" + data.dataId(),
                            "clean-stop=false");
            assertThat(data.storePath().resolve("CURRENT")).doesNotExist();
        }
    }

    @Test
    void a_directory_keeps_its_node_id_and_data_id_across_restarts() {
        String dataId = useAndCrash(N1);
        try (DataDirectory data = open(new OpenOptions(null, null, false, StoreKind.ROCKSDB))) {
            assertThat(data.nodeId()).isEqualTo("n1");
            assertThat(data.dataId()).isEqualTo(dataId);
        }
    }

    @Test
    void a_directory_remembers_each_start_until_one_has_registered() {
        try (DataDirectory data = open(N1)) {
            writeARow(data);
            assertThat(data.markStarted(7)).isEmpty();
        }
        try (DataDirectory data = open(N1)) {
            assertThat(data.markStarted(8)).containsExactly(7L);
            data.markRegistered(8, false);
        }
        try (DataDirectory data = open(N1)) {
            assertThat(data.lastRegistered()).isEqualTo(8);
            assertThat(data.markStarted(9)).isEmpty();
        }
    }

    @Test
    void a_directory_keeps_the_highest_format_of_its_cluster() {
        Path identity = directory.resolve("identity.properties");
        try (DataDirectory data = open(N1)) {
            assertThat(identity).content().startsWith("format=1");
            data.raiseFormat(3);
            assertThat(identity).content().startsWith("format=3");
            data.raiseFormat(4);
            data.raiseFormat(3);
        }
        useAndCrash(N1);
        assertThat(identity).content().startsWith("format=4");
    }

    @Test
    void a_crash_of_the_process_alone_leaves_the_store_intact() {
        useAndCrash(N1);
        assertThat(healthNow()).isEqualTo(StoreHealth.INTACT);
    }

    @Test
    void a_crash_and_a_reboot_leave_the_store_suspect() {
        useAndCrash(N1);
        reboot();
        assertThat(healthNow()).isEqualTo(StoreHealth.SUSPECT);
    }

    /** A file system that shut down on an error, and was mounted again, has lost its unwritten pages. */
    @Test
    void a_crash_and_a_remount_leave_the_store_suspect() {
        useAndCrash(N1);
        setLastUptime(new Uptime(Uptime.of(directory).bootId(), "another mounting"));
        assertThat(healthNow()).isEqualTo(StoreHealth.SUSPECT);
    }

    @Test
    void a_directory_of_format_1_that_was_in_use_in_this_boot_is_intact() {
        useAndCrash(N1);
        setLastUptime(new Uptime(Uptime.of(directory).bootId(), ""));
        assertThat(healthNow()).isEqualTo(StoreHealth.INTACT);
    }

    @Test
    void a_remount_does_not_affect_a_store_that_synced_each_write() {
        useAndCrash(N1_FSYNC);
        setLastUptime(new Uptime(Uptime.of(directory).bootId(), "another mounting"));
        assertThat(healthNow()).isEqualTo(StoreHealth.INTACT);
    }

    @Test
    void a_clean_stop_and_a_reboot_leave_the_store_intact() {
        try (DataDirectory data = open(N1)) {
            writeARow(data);
            data.markCleanStop();
        }
        reboot();
        assertThat(healthNow()).isEqualTo(StoreHealth.INTACT);
    }

    @Test
    void a_clean_stop_counts_for_one_start_only() {
        try (DataDirectory data = open(N1)) {
            writeARow(data);
            data.markCleanStop();
        }
        useAndCrash(N1);
        reboot();
        assertThat(healthNow()).isEqualTo(StoreHealth.SUSPECT);
    }

    @Test
    void a_store_that_synced_each_write_is_intact_after_a_power_cut() {
        useAndCrash(N1_FSYNC);
        reboot();
        assertThat(healthNow()).isEqualTo(StoreHealth.INTACT);
    }

    @Test
    void enabling_fsync_does_not_make_a_suspect_store_intact() {
        useAndCrash(N1);
        reboot();
        try (DataDirectory data = open(N1_FSYNC)) {
            assertThat(data.health()).isEqualTo(StoreHealth.SUSPECT);
        }
    }

    @Test
    void a_store_stays_suspect_across_restarts_until_it_was_brought_in_sync() {
        useAndCrash(N1);
        reboot();
        try (DataDirectory data = open(N1)) {
            data.markCleanStop();
        }
        try (DataDirectory data = open(N1)) {
            assertThat(data.health()).isEqualTo(StoreHealth.SUSPECT);
            data.markInSync();
            assertThat(data.health()).isEqualTo(StoreHealth.INTACT);
        }
        assertThat(healthNow()).isEqualTo(StoreHealth.INTACT);
    }

    @Test
    void a_missing_store_is_a_wiped_disk_and_gets_a_new_data_id() throws IOException {
        String before = useAndCrash(N1);
        for (Path file : DamagedFiles.withSuffix(directory.resolve("store"), "")) {
            Files.delete(file);
        }
        try (DataDirectory data = open(N1)) {
            assertThat(data.health()).isEqualTo(StoreHealth.EMPTY);
            assertThat(data.dataId()).isNotEqualTo(before);
            assertThat(data.nodeId()).isEqualTo("n1");
        }
    }

    @Test
    void a_restored_store_with_an_earlier_data_id_is_refused() throws IOException {
        String before = useAndCrash(N1);
        Path store = directory.resolve("store");
        Files.move(store, temp.resolve("aside"));
        useAndCrash(N1);
        DamagedFiles.copy(temp.resolve("aside"), store);
        assertThatThrownBy(() -> open(N1))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("another generation of this disk")
                .hasMessageContaining(before)
                .hasMessageContaining("move it away");
    }

    @Test
    void a_corrupt_store_is_quarantined_and_the_disk_gets_a_new_data_id() {
        String before = useAndCrash(N1);
        try (DataDirectory data = open(N1)) {
            Path quarantined = data.quarantineStore();
            assertThat(quarantined).isEqualTo(directory.resolve("quarantine").resolve(before));
            assertThat(quarantined.resolve("CURRENT")).exists();
            assertThat(data.health()).isEqualTo(StoreHealth.EMPTY);
            assertThat(data.dataId()).isNotEqualTo(before);
            writeARow(data);
            assertThat(data.quarantineStore()).isNotEqualTo(quarantined);
            assertThat(quarantined).as("nothing is ever deleted").exists();
        }
    }

    @Test
    void each_start_of_a_memory_store_gets_a_new_data_id() {
        OpenOptions memory = new OpenOptions("n1", null, false, StoreKind.MEMORY);
        String first;
        try (DataDirectory data = open(memory)) {
            first = data.dataId();
            data.markCleanStop();
        }
        try (DataDirectory data = open(memory)) {
            assertThat(data.health()).isEqualTo(StoreHealth.EMPTY);
            assertThat(data.dataId()).isNotEqualTo(first);
        }
        useAndCrash(N1);
        assertThatThrownBy(() -> open(memory)).hasMessageContaining("holds a store on disk");
    }

    @Test
    void a_file_system_that_does_not_report_its_mount_may_have_been_remounted() {
        Uptime unreported = new Uptime("this boot", "");
        assertThat(unreported.lastsUntil(unreported)).isFalse();
    }

    @Test
    void an_unknown_boot_never_matches_an_earlier_one() {
        assertThat(Uptime.NONE.lastsUntil(Uptime.NONE)).isFalse();
        assertThat(Uptime.of(temp).lastsUntil(Uptime.of(temp))).isTrue();
    }
}
