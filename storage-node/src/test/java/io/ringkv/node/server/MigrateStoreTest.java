package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.StoreCopy;
import io.ringkv.node.store.StoreKind;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** A store is migrated to another kind completely, or stays as it is. */
@Tag("slow")
class MigrateStoreTest {
    private static final HexFormat HEX = HexFormat.of();

    @TempDir
    private Path home;

    private Path dir = Path.of("");
    private List<String> before = List.of();

    @BeforeEach
    void fill() {
        dir = home.resolve("n1");
        try (DataDirectory data = open(StoreKind.ROCKSDB);
                KeyValueStore store = StoreKind.ROCKSDB.open(data.storePath());
                StoreBatch batch = store.newBatch()) {
            for (int i = 0; i < 20_000; i++) {
                // Slot 16,384 is database 1.
                int slot = i % 3 == 0 ? 16_384 : i % 500;
                byte[] key = ("key" + i).getBytes(StandardCharsets.UTF_8);
                batch.put(RowSpace.DATA, slot, key, new byte[i % 200]);
                batch.addToKeyList(slot, key);
                batch.put(RowSpace.values()[i % 4], slot, new byte[] {(byte) i, 1}, key);
            }
            store.write(batch);
            store.sync();
            before = content(store);
            data.markCleanStop();
        }
    }

    private DataDirectory open(StoreKind kind) {
        return DataDirectory.open(dir, new OpenOptions("n1", null, false, kind));
    }

    private static List<String> content(KeyValueStore store) {
        List<String> found = new ArrayList<>();
        for (RowSpace space : RowSpace.values()) {
            try (RowCursor rows = store.scanAll(space)) {
                while (rows.next()) {
                    found.add(space + " " + rows.slot() + " " + HEX.formatHex(rows.key()) + "="
                            + HEX.formatHex(rows.row()));
                }
            }
        }
        for (int database = 0; database < 16; database++) {
            try (KeyCursor keys = store.scanKeyList(database, null, false)) {
                while (keys.next()) {
                    found.add(database + " lists " + keys.slot() + " " + HEX.formatHex(keys.key()));
                }
            }
        }
        return found;
    }

    private int migrate(String kind) {
        return MigrateStoreCommand.commandLine().execute("--data-dir=" + dir, "--store=" + kind);
    }

    private void assertHasAllRows(StoreKind kind) {
        try (DataDirectory data = open(kind);
                KeyValueStore store = kind.open(data.storePath())) {
            assertThat(data.health()).isEqualTo(StoreHealth.INTACT);
            assertThat(content(store)).isEqualTo(before);
            data.markCleanStop();
        }
    }

    @Test
    void all_rows_survive_a_migration_and_the_migration_back() {
        assertThat(migrate("log")).isZero();
        assertHasAllRows(StoreKind.LOG);
        assertThat(migrate("log")).isEqualTo(1);
        assertThat(migrate("rocksdb")).isZero();
        assertHasAllRows(StoreKind.ROCKSDB);
    }

    @Test
    void an_incomplete_copy_is_ignored() throws IOException {
        Files.createDirectories(dir.resolve("store.new"));
        Files.writeString(dir.resolve("store.new/0000000001.seg"), "half");
        assertHasAllRows(StoreKind.ROCKSDB);
        assertThat(migrate("log")).isZero();
        assertHasAllRows(StoreKind.LOG);
    }

    @Test
    void a_complete_copy_becomes_the_store_after_a_kill_during_the_switch() throws IOException {
        String dataId;
        try (DataDirectory data = open(StoreKind.ROCKSDB)) {
            dataId = data.dataId();
            try (KeyValueStore from = StoreKind.ROCKSDB.open(data.storePath());
                    KeyValueStore to = StoreKind.LOG.open(data.beginCopy());
                    StoreCopy copy = new StoreCopy(from, to, rows -> {})) {
                copy.copy();
            }
            data.markCleanStop();
        }
        Files.writeString(dir.resolve("store.new/DATA_ID"), dataId);
        Files.createFile(dir.resolve("store.new/DONE"));
        // Simulates a kill after the old store was quarantined.
        Files.move(dir.resolve("store"), home.resolve("old"));
        assertHasAllRows(StoreKind.LOG);
    }

    @Test
    void an_impossible_migration_is_refused_and_changes_nothing() throws IOException {
        assertThat(migrate("memory")).isEqualTo(2);
        try (DataDirectory inUse = open(StoreKind.ROCKSDB)) {
            assertThat(migrate("log")).isEqualTo(1);
            inUse.markCleanStop();
        }
        assertHasAllRows(StoreKind.ROCKSDB);
        dir = home.resolve("none");
        assertThat(migrate("log")).isEqualTo(1);
        assertThat(Files.exists(dir)).isFalse();
    }
}
