package io.ringkv.node.store;

import static io.ringkv.node.store.Rows.bytes;
import static io.ringkv.node.store.Rows.get;
import static io.ringkv.node.store.Rows.put;
import static io.ringkv.node.store.Rows.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.RequestId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The contract of every store implementation. */
public abstract class KeyValueStoreContract extends RowSnapshotContract {
    /** The longest row key: that of a request id under the longest key, if every byte has to be escaped. */
    private static final int KEY_BYTES_MAX = StoredRequestId.rowKey(
                    new byte[Limits.DEFAULT.keyBytesMax()], new RequestId(1, 2, 3))
            .length;

    @Test
    void a_row_that_was_put_is_found_and_one_that_was_not_is_absent() {
        put(store, 7, "a", "1");
        assertThat(get(store, 7, "a")).isEqualTo("1");
        assertThat(get(store, 7, "b")).isNull();
        assertThat(get(store, 8, "a")).isNull();
        assertThat(store.get(RowSpace.SLOT, 7, bytes("a"))).isNull();
    }

    @Test
    void the_last_put_of_a_key_wins_and_a_delete_removes_it() {
        put(store, 1, "a", "1");
        put(store, 1, "a", "22");
        assertThat(get(store, 1, "a")).isEqualTo("22");
        try (StoreBatch batch = store.newBatch()) {
            batch.delete(RowSpace.DATA, 1, bytes("a"));
            batch.delete(RowSpace.DATA, 1, bytes("never there"));
            store.write(batch);
        }
        assertThat(get(store, 1, "a")).isNull();
        assertThat(scan(store, 1)).isEmpty();
    }

    @Test
    void random_keys_come_from_all_parts_of_the_current_key_list() {
        assertThat(store.randomListedKey(0, new SplittableRandom(1))).isNull();
        changeKeyList("cache:", true);
        changeKeyList("user:", true);
        assertThat(sampledRanges()).containsOnly("cache:1", "cache:2", "user:1", "user:2");

        changeKeyList("cache:", false);
        changeKeyList("session:", true);
        assertThat(sampledRanges()).containsOnly("session:1", "session:2", "user:1", "user:2");

        changeKeyList("session:", false);
        changeKeyList("user:", false);
        assertThat(store.randomListedKey(0, new SplittableRandom(1))).isNull();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "5, 0", "32, 10", "3000, 0", "3000, 3000", "3, 5000", "1500, 28000"})
    void successive_samples_have_each_listed_key_and_no_page(int keys, int pages) {
        List<String> listed = new ArrayList<>();
        try (StoreBatch batch = store.newBatch()) {
            for (int i = 0; i < keys; i++) {
                byte[] key = bytes("key" + i);
                // The first sorts after the pages.
                key[0] = key[1] = i == 0 ? (byte) 0xff : key[0];
                batch.put(RowSpace.DATA, 1, key, bytes("value"));
                batch.addToKeyList(1, key);
                listed.add(Arrays.toString(key));
            }
            for (int i = 0; i < pages; i++) {
                batch.put(RowSpace.DATA, 1, PageKeys.page(1, bytes("page" + i)), bytes("page"));
            }
            store.write(batch);
        }
        List<byte[]> sample = store.sampleKeys(1, keys, null, 32);
        List<byte[]> all = new ArrayList<>(sample);
        while (sample.size() == 32 && all.size() <= keys) {
            sample = store.sampleKeys(1, keys, sample.get(31), 32);
            all.addAll(sample);
        }

        assertThat(all.stream().map(Arrays::toString).sorted().toList())
                .isEqualTo(listed.stream().sorted().toList());
    }

    private void changeKeyList(String prefix, boolean adds) {
        try (StoreBatch batch = store.newBatch()) {
            for (int i = 1_000; i < 3_000; i++) {
                if (adds) {
                    batch.addToKeyList(1, bytes(prefix + i));
                } else {
                    batch.removeFromKeyList(1, bytes(prefix + i));
                }
            }
            store.write(batch);
        }
    }

    /** Returns different random keys without their last three digits. */
    private List<String> sampledRanges() {
        SplittableRandom random = new SplittableRandom(1);
        List<String> keys = IntStream.range(0, 100)
                .mapToObj(i -> Rows.text(Objects.requireNonNull(store.randomListedKey(0, random))))
                .distinct()
                .toList();
        assertThat(keys).hasSizeGreaterThan(80);
        return keys.stream().map(key -> key.substring(0, key.length() - 3)).toList();
    }

    @Test
    void a_batch_applies_in_its_order() {
        try (StoreBatch batch = store.newBatch()) {
            batch.put(RowSpace.DATA, 5, bytes("a"), bytes("1"));
            batch.delete(RowSpace.DATA, 5, bytes("a"));
            batch.put(RowSpace.DATA, 5, bytes("b"), bytes("2"));
            batch.delete(RowSpace.DATA, 5, bytes("b"));
            batch.put(RowSpace.DATA, 5, bytes("b"), bytes("3"));
            assertThat(scan(store, 5))
                    .as("nothing is visible before the batch is written")
                    .isEmpty();
            store.write(batch);
        }
        assertThat(scan(store, 5)).containsExactly("b=3");
    }

    @Test
    void a_batch_counts_its_bytes_and_can_be_filled_again() {
        try (StoreBatch batch = store.newBatch()) {
            assertThat(batch.isEmpty()).isTrue();
            batch.put(RowSpace.DATA, 5, bytes("abc"), bytes("12345"));
            assertThat(batch.isEmpty()).isFalse();
            assertThat(batch.bytes()).isEqualTo(8);
            batch.clear();
            assertThat(batch.isEmpty()).isTrue();
            assertThat(batch.bytes()).isZero();
            batch.put(RowSpace.DATA, 5, bytes("b"), bytes("2"));
            store.write(batch);
            store.write(batch);
        }
        assertThat(scan(store, 5)).containsExactly("b=2");
    }

    @Test
    void an_empty_batch_can_be_written() {
        try (StoreBatch batch = store.newBatch()) {
            store.write(batch);
        }
        store.sync();
        assertThat(scan(store, 5)).isEmpty();
    }

    @Test
    void a_batch_may_have_keys_and_rows_of_any_length() {
        int[] lengths = {0, 1, 124, 125, 127, 128, 16_383, 16_384, 2_097_151, 2_097_152};
        for (int round = 0; round < 2; round++) {
            try (StoreBatch batch = store.newBatch()) {
                for (int length : lengths) {
                    byte[] key = new byte[Math.min(length, KEY_BYTES_MAX)];
                    batch.put(RowSpace.DATA, length % 7, key, new byte[length + round]);
                    batch.delete(RowSpace.REQUEST, length % 7, key);
                }
                store.write(batch);
            }
            for (int length : lengths) {
                byte[] row = store.get(
                        RowSpace.DATA, length % 7, new byte[Math.min(length, KEY_BYTES_MAX)]);
                assertThat(row).as("%s", length).isEqualTo(new byte[length + round]);
            }
        }
    }

    @Test
    void a_slot_out_of_range_is_an_illegal_argument() {
        for (int slot : new int[] {-1, Slots.ALL}) {
            assertThatThrownBy(() -> get(store, slot, "a"))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> put(store, slot, "a", ""))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> scan(store, slot))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void a_closed_store_answers_every_call_with_an_error() {
        put(store, 1, "a", "1");
        RowCursor cursor = store.scan(RowSpace.DATA, 1, null);
        store.close();
        assertThatThrownBy(() -> get(store, 1, "a")).isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> put(store, 1, "a", "2")).isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> scan(store, 1)).isInstanceOf(StoreException.class);
        assertThatThrownBy(store::sync).isInstanceOf(StoreException.class);
        assertThatThrownBy(cursor::next).isInstanceOf(StoreException.class);
        cursor.close();
        store.close();
    }

    @Test
    void random_batches_give_the_same_rows_as_a_model() {
        SplittableRandom random = new SplittableRandom(20_261_121);
        MemoryStore model = new MemoryStore();
        for (int round = 0; round < 300; round++) {
            try (StoreBatch batch = store.newBatch();
                    StoreBatch modelBatch = model.newBatch()) {
                long seed = random.nextLong();
                fillAtRandom(batch, seed);
                fillAtRandom(modelBatch, seed);
                store.write(batch);
                model.write(modelBatch);
            }
        }
        List<String> expected = new ArrayList<>();
        List<String> found = new ArrayList<>();
        for (int slot = 0; slot < 4; slot++) {
            expected.addAll(scan(model, slot));
            found.addAll(scan(store, slot));
        }
        assertThat(found).isEqualTo(expected);
        assertThat(found).isNotEmpty();
    }

    private static void fillAtRandom(StoreBatch batch, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = random.nextInt(8); i >= 0; i--) {
            int slot = random.nextInt(4);
            byte[] key = bytes("k" + random.nextInt(40));
            if (random.nextInt(8) < 3) {
                batch.delete(RowSpace.DATA, slot, key);
            } else {
                batch.put(RowSpace.DATA, slot, key, bytes("r" + random.nextInt()));
            }
        }
    }

    @Test
    void a_slot_holds_many_of_the_longest_keys_in_order() {
        List<String> keys = IntStream.range(1_000, 2_100)
                .mapToObj(i -> "k".repeat(KEY_BYTES_MAX - 4) + i)
                .toList();
        for (int i = 0; i < keys.size(); i++) {
            put(store, 1, keys.get(i * 7 % keys.size()), "");
        }
        assertThat(scan(store, 1)).isEqualTo(keys.stream().map(key -> key + "=").toList());
    }
}
