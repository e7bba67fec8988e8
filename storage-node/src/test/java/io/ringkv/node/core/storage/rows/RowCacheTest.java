package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;

class RowCacheTest {
    private static final int BYTES = 1 << 16;

    private static final long MINUTE = 60_000_000_000L;

    private final MemoryBudget budget = new MemoryBudget(4 * BYTES);
    private final MemoryAccount account = budget.openAccount();
    private final Reservation pressure = account.reservation(Purpose.COMMANDS);
    private final RowCache cache = new RowCache(BYTES, account);

    private static Key key(int number) {
        return new Key(0, ("key-" + number).getBytes(StandardCharsets.UTF_8));
    }

    private static Row row(Key key, long sequence, int length) {
        return Row.put(0, key.bytes(), new Version(1, sequence), null, new byte[length]);
    }

    private @Nullable Long sequenceOf(int number) {
        Row found = cache.find(key(number), true);
        return found == null ? null : found.sequence();
    }

    @Test
    void it_has_the_newest_row_of_a_key_or_none() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            Map<Integer, Row> newest = new HashMap<>();
            int hits = 0;
            for (int i = 0; i < 20_000; i++) {
                if (i % 1_000 == 0) {
                    pressure.resize(random.nextInt(2 * BYTES));
                    cache.shrink((seed * 20_000 + i) * MINUTE);
                }
                int number = random.nextInt(600);
                Key key = key(number);
                switch (random.nextInt(8)) {
                    case 0 -> {
                        cache.remove(key);
                        newest.remove(number);
                    }
                    case 1, 2, 3 -> {
                        Row row = row(key, i, random.nextInt(random.nextInt(20) == 0 ? 9000 : 150));
                        cache.put(key, row);
                        newest.put(number, row);
                    }
                    case 4 -> {
                        Row row = row(key, i, random.nextInt(150));
                        cache.replace(key, row);
                        newest.put(number, row);
                    }
                    default -> {
                        Row header = cache.findWithoutValue(key);
                        if (header != null) {
                            assertThat(header.bytes())
                                    .isEqualTo(newest.get(number).withoutValue().bytes());
                            assertThat(header.length())
                                    .isEqualTo(newest.get(number).length());
                        }
                        Row found = cache.find(key, true);
                        if (found != null) {
                            hits++;
                            assertThat(header).isNotNull();
                            assertThat(found.bytes())
                                    .isEqualTo(newest.get(number).bytes());
                        }
                    }
                }
            }
            assertThat(hits).isGreaterThan(1_000);
            newest.keySet().forEach(number -> cache.remove(key(number)));
        }
    }

    @Test
    void it_copies_a_long_value_only_if_that_is_needed() {
        Row row = row(key(0), 7, 3_000);
        cache.put(key(0), row);

        Row header = Objects.requireNonNull(cache.find(key(0), false));

        assertThat(header.lacksValue()).isTrue();
        assertThat(header.valueBytes()).isEqualTo(3_000);
        assertThat(Objects.requireNonNull(cache.find(key(0), true)).bytes()).isEqualTo(row.bytes());
    }

    @Test
    void the_header_of_an_evicted_long_value_stays_for_a_while() {
        cache.put(key(0), row(key(0), 7, 3_000));

        IntStream.range(1, 1_000).forEach(i -> cache.put(key(i), row(key(i), i, 140)));

        assertThat(cache.find(key(0), true)).isNull();
        Row header = Objects.requireNonNull(cache.find(key(0), false));
        assertThat(header.sequence()).isEqualTo(7);
        assertThat(header.valueBytes()).isEqualTo(3_000);

        IntStream.range(1, 5_000).forEach(i -> cache.put(key(i), row(key(i), i, 140)));
        assertThat(cache.find(key(0), false)).isNull();
    }

    @Test
    void a_shorter_row_replaces_the_header_of_an_evicted_value() {
        cache.put(key(0), row(key(0), 7, 3_000));
        IntStream.range(1, 400).forEach(i -> cache.put(key(i), row(key(i), i, 140)));
        assertThat(cache.find(key(0), true)).isNull();
        Row shorter = row(key(0), 8, 1);

        cache.replace(key(0), shorter);

        assertThat(Objects.requireNonNull(cache.find(key(0), true)).bytes())
                .isEqualTo(shorter.bytes());
    }

    @Test
    void headers_leave_most_of_the_cache_to_values() {
        RowCache large = new RowCache(1 << 20, new MemoryBudget(64 << 20).openAccount());
        int rows = 100_000;

        IntStream.range(0, rows).forEach(i -> large.put(key(i), row(key(i), i, 4_000)));

        long headers = IntStream.range(0, rows)
                .filter(i -> large.find(key(i), false) != null)
                .count();
        long values = IntStream.range(0, rows)
                .map(i -> rows - 1 - i)
                .filter(i -> large.find(key(i), true) != null)
                .count();
        assertThat(values * 4_000).isGreaterThan(3 * (1 << 20) / 4);
        assertThat(headers).isGreaterThan(8 * values);
    }

    @Test
    void it_keeps_small_rows_while_it_has_space_for_them() {
        RowCache large = new RowCache(8 << 20, new MemoryBudget(64 << 20).openAccount());
        int rows = 100_000;
        for (int i = 0; i < rows; i++) {
            large.put(key(i), row(key(i), i, 3));
        }

        assertThat(IntStream.range(0, rows)
                        .filter(i -> large.find(key(i), true) == null)
                        .count())
                .isLessThan(rows / 100);
    }

    @Test
    void it_uses_most_of_its_capacity() {
        int rows = BYTES / 200;
        for (int i = 0; i < 10 * rows; i++) {
            cache.put(key(i), row(key(i), i, 140));
        }
        int kept = 0;
        for (int i = 9 * rows; i < 10 * rows; i++) {
            kept += sequenceOf(i) == null ? 0 : 1;
        }
        assertThat(kept).isGreaterThan(rows * 8 / 10);
    }

    /** Apart from occasional collisions in the index. */
    @Test
    void a_frequently_read_row_stays_cached() {
        int missed = 0;
        for (int i = 1; i < 10_000; i++) {
            cache.put(key(i), row(key(i), i, 100));
            if (i % 20 == 0 && sequenceOf(0) == null) {
                missed++;
                cache.put(key(0), row(key(0), 7, 100));
            }
        }
        assertThat(missed).isBetween(1, 25);
    }

    @Test
    void a_frequently_written_key_evicts_no_other() {
        cache.put(key(0), row(key(0), 7, 100));
        for (int i = 1; i <= 10_000; i++) {
            cache.put(key(1), row(key(1), i, 100));
        }

        assertThat(sequenceOf(0)).isEqualTo(7);
        assertThat(sequenceOf(1)).isEqualTo(10_000);
    }

    @Test
    void a_page_that_grows_and_shrinks_evicts_no_other_row() {
        cache.put(key(0), row(key(0), 7, 100));
        for (int i = 1; i <= 10_000; i++) {
            Row page = Row.page(0, key(1).bytes(), new Version(1, i), new byte[700 + i % 100]);
            cache.put(key(1), page);
            assertThat(Objects.requireNonNull(cache.find(key(1), true)).bytes())
                    .isEqualTo(page.bytes());
        }
        assertThat(sequenceOf(0)).isEqualTo(7);
    }

    @Test
    void replaced_and_removed_rows_do_not_make_it_grow_or_evict_others() {
        MemoryAccount ample = new MemoryBudget(64 * BYTES).openAccount();
        RowCache large = new RowCache(16 * BYTES, ample);
        for (int i = 0; i < 20_000; i++) {
            large.put(key(i), row(key(i), i, 100));
            large.put(key(i), row(key(i), i, 1_000));
            if (i >= 110) {
                large.remove(key(i - 10));
            }
        }

        assertThat(IntStream.range(0, 100)).allMatch(i -> large.find(key(i), true) != null);
        assertThat(ample.used(Purpose.ROW_CACHE)).isLessThan(6L * BYTES);
    }

    @Test
    void small_rows_can_use_the_space_that_large_ones_have_left() {
        RowCache large = new RowCache(8 << 20, new MemoryBudget(64 << 20).openAccount());
        IntStream.range(0, 7_000).forEach(i -> large.put(key(i), row(key(i), i, 1_000)));
        IntStream.range(0, 7_000).forEach(i -> large.remove(key(i)));
        int rows = 100_000;

        IntStream.range(0, rows).forEach(i -> large.put(key(i), row(key(i), i, 3)));

        assertThat(IntStream.range(0, rows).filter(i -> large.find(key(i), true) == null))
                .hasSizeLessThan(rows / 20);
    }

    /** Evicting a block happens within one event loop turn, whose length must not grow with the cache. */
    @Test
    void a_large_cache_evicts_only_a_few_megabytes_at_once() {
        int megabytes = 96;
        RowCache large = new RowCache(megabytes << 20, new MemoryBudget(1L << 30).openAccount());
        for (int i = 0; i <= megabytes; i++) {
            large.put(key(i), row(key(i), i, 1_000_000));
        }

        assertThat(large.find(key(2), true)).isNull();
        assertThat(large.find(key(3), true)).isNotNull();
    }

    private static void fill(RowCache filled) {
        for (int i = 0; i < 1_000; i++) {
            filled.put(key(i), row(key(i), i, 140));
        }
    }

    @Test
    void it_drops_its_oldest_rows_under_pressure_and_grows_again_later() {
        fill(cache);
        pressure.add(3 * BYTES / 2);
        cache.shrink(0);
        assertThat(account.used(Purpose.ROW_CACHE)).isBetween(BYTES / 4L, BYTES / 2L);
        assertThat(sequenceOf(800)).isNull();
        assertThat(sequenceOf(999)).isEqualTo(999);

        pressure.releaseAll();
        cache.shrink(MINUTE);
        fill(cache);
        assertThat(account.used(Purpose.ROW_CACHE)).isGreaterThan(BYTES);
    }

    @Test
    void a_shard_gets_its_share_from_one_that_came_first() {
        fill(cache);
        MemoryAccount second = budget.openAccount();
        fill(new RowCache(BYTES, second));
        cache.shrink(0);
        assertThat(second.used(Purpose.ROW_CACHE)).isGreaterThan(BYTES * 2 / 3);
        assertThat(budget.used(Purpose.ROW_CACHE))
                .isLessThanOrEqualTo(budget.limit(Purpose.ROW_CACHE));
    }

    @Test
    void its_capacity_may_be_zero() {
        RowCache none = new RowCache(0, account);
        none.put(key(1), row(key(1), 1, 1));
        assertThat(none.find(key(1), true)).isNull();
    }
}
