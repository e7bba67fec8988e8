package io.ringkv.node.store.log.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

class OrderedKeysTest {
    /** Zeros look like the padding of a head, and the last two differ only in the bit that a head may lack. */
    private static final byte[] ALPHABET = {0, 1, 'a', (byte) 0xfe, (byte) 0xff};

    private final PageMemory memory = new PageMemory();
    private final OrderedKeys keys = new OrderedKeys(memory);
    private final KeyChanges changes = new KeyChanges(memory);
    private final NavigableMap<byte[], Integer> model = new TreeMap<>(Arrays::compareUnsigned);
    private final KeyRef ref = new KeyRef(1);

    private static byte[] key(int number) {
        return ("user:" + (100_000 + number)).getBytes(StandardCharsets.US_ASCII);
    }

    /** Keys that are added in order leave full leaves, and a key that does not fit has its leaf copied. */
    @Test
    void a_key_of_a_full_leaf_is_removed_and_added_again_without_copying_the_leaf_each_time() {
        byte[] key = key(7);
        for (int i = 0; i < 2_000; i++) {
            keys.add(0, key(i));
        }

        int copies = 0;
        for (int i = 0; i < 1_000; i++) {
            keys.remove(key);
            copies += Objects.requireNonNull(keys.leafAfter(null)).fits(key.length) ? 0 : 1;
            keys.add(0, key);
        }

        assertThat(copies).isBetween(1, 20);
    }

    /** The longest keys fill enough leaves to split the nodes of the directory. */
    @ParameterizedTest
    @CsvSource({"1, 0, 0", "2, 5, 20", "3, 30, 100", "4, 0, 3000", "5, 11, 3000"})
    void changes_in_groups_give_the_keys_of_a_sorted_map(
            long seed, int prefixBytes, int paddingMax) {
        Random random = new Random(seed);
        List<byte[]> candidates = new ArrayList<>();
        for (int i = 0; i < 15_000; i++) {
            candidates.add(randomKey(random, prefixBytes, paddingMax));
        }
        for (int addedPercent : new int[] {100, 50, 10, 90, 0}) {
            Collections.shuffle(candidates, random);
            // Neighbours in one group change the same leaf.
            candidates.subList(0, candidates.size() / 3).sort(Arrays::compareUnsigned);
            candidates.forEach(
                    key -> change(key, random.nextInt(100) < addedPercent, random.nextInt(9)));
            changes.apply();

            assertSameKeys(keys.cursor(null, false), model, Integer.MAX_VALUE);
            assertSameKeys(keys.cursor(null, true), model.descendingMap(), Integer.MAX_VALUE);
            for (byte[] from : candidates.subList(candidates.size() - 500, candidates.size())) {
                assertSameKeys(keys.cursor(from, false), model.tailMap(from, true), 2);
                assertSameKeys(
                        keys.cursor(from, true), model.headMap(from, false).descendingMap(), 2);
            }
        }
        assertThat(memory.usedBytes()).isLessThanOrEqualTo(KeyLeaf.BYTES_MAX);
    }

    /** Most keys have the prefix, so some nodes and leaves share it, and others do not. */
    private static byte[] randomKey(Random random, int prefixBytes, int paddingMax) {
        int prefix = random.nextInt(20) == 0 ? 0 : prefixBytes;
        int length = prefix + random.nextInt(14);
        byte[] key = new byte[length + random.nextInt(paddingMax + 1)];
        Arrays.fill(key, 0, prefix, (byte) 'a');
        for (int i = prefix; i < length; i++) {
            key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
        }
        return key;
    }

    private void change(byte[] key, boolean adds, int slot) {
        if (adds) {
            changes.add(keys, ref.set(0, slot, key));
            model.put(key, slot);
        } else {
            changes.remove(keys, ref.set(0, slot, key));
            model.remove(key);
        }
    }

    private static void assertSameKeys(
            OrderedKeys.Cursor cursor, Map<byte[], Integer> expected, int countMax) {
        int count = 0;
        for (Map.Entry<byte[], Integer> entry : expected.entrySet()) {
            if (count++ == countMax) {
                return;
            }
            boolean isSame = cursor.next()
                    && Arrays.equals(cursor.key(), entry.getKey())
                    && cursor.slot() == entry.getValue();
            assertThat(isSame).as("key number %d", count).isTrue();
        }
        assertThat(cursor.next()).isFalse();
    }
}
