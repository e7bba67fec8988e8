package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.node.store.Rows;
import io.ringkv.node.store.log.index.HashPage;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A log store and an in-memory store get the same random changes and must stay equal: their rows, their key lists, and
 * the results of cursors that were opened before other changes. The last slot has so many keys that the store maintains
 * their order incrementally.
 */
@Tag("thorough")
class RandomUseTest {
    private static final int ROUNDS = 900;
    private static final int[] SLOTS = {0, 7, Slots.ofDatabase(1)};
    private static final int[] KEYS = {40, 400, 4_000};

    @TempDir
    Path temp;

    private final MemoryStore model = new MemoryStore();
    private final SplittableRandom random = new SplittableRandom(20_261_222);
    private final List<RowCursor[]> cursors = new ArrayList<>();

    private byte[] key(int i) {
        int number = random.nextInt(KEYS[i]);
        byte[] key = Rows.bytes(Integer.toString(KEYS[i] * 31 + number, 7));
        if (number == 0 && i > 0) {
            return new byte[0];
        }
        if (number % 97 == 1 || i == 0 && number < 20) {
            return Arrays.copyOf(key, HashPage.KEY_BYTES_MAX - 3 * number);
        }
        return key.length % 5 == 0 ? Arrays.copyOf(key, 90 * key.length) : key;
    }

    private void change(StoreBatch batch, StoreBatch modelBatch) {
        int i = random.nextInt(SLOTS.length);
        int slot = SLOTS[i];
        byte[] key = key(i);
        RowSpace space = RowSpace.values()[random.nextInt(8) < 5 ? 0 : random.nextInt(4)];
        int action = random.nextInt(16);
        byte[] row = new byte[random.nextInt(200)];
        random.nextBytes(row);
        for (StoreBatch target : List.of(batch, modelBatch)) {
            if (action < 11) {
                target.put(space, slot, key, row);
            } else if (action < 14) {
                target.delete(space, slot, key);
            }
            if (space == RowSpace.DATA && action % 4 == 0) {
                target.addToKeyList(slot, key);
            } else if (space == RowSpace.DATA && action % 4 == 1) {
                target.removeFromKeyList(slot, key);
            }
        }
    }

    private void changeBoth(KeyValueStore store) {
        StoreBatch batch = store.newBatch();
        StoreBatch modelBatch = model.newBatch();
        for (int i = random.nextInt(40); i >= 0; i--) {
            change(batch, modelBatch);
        }
        store.write(batch);
        model.write(modelBatch);
    }

    /** A slot without keys loses its pages, perhaps while the index is saved. */
    private void emptyBoth(KeyValueStore store, int slot) {
        for (KeyValueStore target : List.of(store, model)) {
            StoreBatch batch = target.newBatch();
            for (RowSpace space : RowSpace.values()) {
                try (RowCursor rows = target.scan(space, slot, null)) {
                    while (rows.next()) {
                        batch.delete(space, slot, rows.key());
                    }
                }
            }
            try (KeyCursor keys = target.scanKeyList(Slots.databaseOf(slot), null, false)) {
                while (keys.next()) {
                    if (keys.slot() == slot) {
                        batch.removeFromKeyList(slot, keys.key());
                    }
                }
            }
            target.write(batch);
        }
    }

    private void openCursors(KeyValueStore store) {
        int i = random.nextInt(SLOTS.length);
        RowSpace space = RowSpace.values()[random.nextInt(4)];
        byte[] after = random.nextBoolean() ? null : key(i);
        cursors.add(new RowCursor[] {
            store.scan(space, SLOTS[i], after), model.scan(space, SLOTS[i], after)
        });
    }

    /** Advances one pair of cursors, and closes it at its end. */
    private void readCursors() {
        RowCursor[] pair = cursors.get(random.nextInt(cursors.size()));
        for (int rows = random.nextInt(400); rows > 0; rows--) {
            boolean more = pair[1].next();
            assertThat(pair[0].next()).isEqualTo(more);
            if (!more) {
                pair[0].close();
                pair[1].close();
                cursors.remove(pair);
                return;
            }
            assertThat(pair[0].key()).isEqualTo(pair[1].key());
            assertThat(pair[0].row()).isEqualTo(pair[1].row());
        }
    }

    private static List<String> rows(KeyValueStore store) {
        List<String> found = new ArrayList<>();
        for (RowSpace space : RowSpace.values()) {
            try (RowCursor rows = store.scanAll(space)) {
                while (rows.next()) {
                    found.add(space + " " + rows.slot() + " " + Rows.text(rows.key()) + "="
                            + Rows.text(rows.row()));
                }
            }
        }
        return found;
    }

    private static List<String> listed(
            KeyValueStore store, int database, byte @Nullable [] from, boolean backwards) {
        List<String> found = new ArrayList<>();
        try (KeyCursor keys = store.scanKeyList(database, from, backwards)) {
            while (keys.next()) {
                found.add(keys.slot() + " " + Rows.text(keys.key()));
            }
        }
        return found;
    }

    private void assertEqual(KeyValueStore store) {
        assertThat(rows(store)).isEqualTo(rows(model));
        for (int database = 0; database < 2; database++) {
            byte[] from = random.nextInt(3) == 0 ? null : key(2 * database);
            boolean backwards = random.nextBoolean();
            assertThat(listed(store, database, from, backwards))
                    .isEqualTo(listed(model, database, from, backwards));
        }
    }

    @Test
    void rows_key_lists_and_cursors_match_a_memory_store() {
        LogStore store = LogStore.open(temp, LogStoreTest.SMALL);
        for (int round = 0; round < ROUNDS; round++) {
            changeBoth(store);
            if (random.nextInt(60) == 0) {
                emptyBoth(store, SLOTS[random.nextInt(SLOTS.length)]);
            }
            if (random.nextInt(4) == 0) {
                store.runMaintenance(random.nextBoolean());
            }
            if (random.nextInt(8) == 0) {
                openCursors(store);
            }
            if (!cursors.isEmpty()) {
                readCursors();
            }
            if (round % 100 == 99) {
                assertEqual(store);
            }
            if (round % 50 == 49) {
                cursors.clear();
                store.close();
                store = LogStore.open(temp, LogStoreTest.SMALL);
                // Without this check, changes hit index pages that have not been loaded since the
                // start.
                if (random.nextBoolean()) {
                    assertEqual(store);
                }
            }
        }
        store.close();
    }
}
