package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.record.Row;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Rows that are stored as deltas look like any others: to reads, to cursors, and after a restart. */
class DeltaLogTest {
    private static final int SLOT = 7;
    private static final int LOG_BYTES = 16 << 10;
    private static final int PAGE_BYTES = 600;

    private record OpenCursor(RowCursor rows, Map<Integer, Row> expected) {}

    private final MemoryStore store = new MemoryStore();
    private final MemoryAccount memory = new MemoryBudget(1 << 30).openAccount();
    private final Map<Integer, Row> expected = new TreeMap<>();
    private Map<Integer, Row> flushed = Map.of();
    private SplittableRandom random = new SplittableRandom(0);
    private Rows rows = open(LOG_BYTES);
    private long sequence;

    private Rows open(int logBytes) {
        Rows opened = new Rows(store, 32 << 10, logBytes, memory);
        opened.beforeWriting(batch -> flushed = new TreeMap<>(expected));
        return opened;
    }

    private static Key key(int number) {
        return new Key(SLOT, new byte[] {(byte) number});
    }

    /** Changes a page as a primary does: it reads the page first. */
    private void change(int number) {
        Key key = key(number);
        Row current = rows.find(key);
        assertThat(current == null ? null : current.bytes())
                .isEqualTo(expected.containsKey(number) ? expected.get(number).bytes() : null);
        byte[] content = Arrays.copyOf(
                current == null ? new byte[0] : current.value(), PAGE_BYTES + random.nextInt(4));
        content[random.nextInt(content.length)]++;
        Row row = Row.page(SLOT, key.bytes(), new Version(1, ++sequence), content);
        byte[] delta = rows.deltaTo(key, row);
        if (delta == null) {
            rows.put(key, row);
        } else {
            rows.change(key, row, delta);
        }
        expected.put(number, row);
    }

    private void changeAndFlush(int number, int times) {
        for (int i = 0; i < times; i++) {
            change(number);
            rows.flush();
        }
    }

    private static void assertHas(RowCursor cursor, Map<Integer, Row> rows) {
        Map<Integer, byte[]> found = new TreeMap<>();
        try (cursor) {
            while (cursor.next()) {
                found.put((int) cursor.key()[0], cursor.row());
            }
        }
        assertThat(found.keySet()).isEqualTo(rows.keySet());
        rows.forEach((number, row) -> assertThat(found.get(number)).isEqualTo(row.bytes()));
    }

    private byte[] storedRow(int number) {
        return Objects.requireNonNull(store.get(RowSpace.DATA, SLOT, key(number).bytes()));
    }

    /** Writes a row directly, as a transfer does. */
    private void transfer(int number, Row row) {
        rows.invalidate(key(number));
        rows.batch(SLOT).put(RowSpace.DATA, SLOT, key(number).bytes(), row.bytes());
        expected.put(number, row);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void random_use_matches_a_map(long seed) {
        random = new SplittableRandom(seed);
        Deque<OpenCursor> cursors = new ArrayDeque<>();
        long deltas = 0;
        for (int step = 0; step < 6_000; step++) {
            int number = random.nextInt(1 + random.nextInt(120));
            int action = random.nextInt(200);
            if (action < 160) {
                change(number);
            } else if (action < 164) {
                rows.batch(SLOT).delete(RowSpace.DATA, SLOT, key(number).bytes());
                rows.invalidate(key(number));
                expected.remove(number);
            } else if (action < 168 && !cursors.isEmpty()) {
                assertHas(cursors.element().rows, cursors.remove().expected);
            } else if (action == 199) {
                cursors.forEach(open -> assertHas(open.rows, open.expected));
                cursors.clear();
                deltas += rows.deltasWritten();
                rows = open(random.nextInt(8) == 0 ? 0 : LOG_BYTES >> random.nextInt(5));
                expected.clear();
                expected.putAll(flushed);
                assertHas(rows.scanAll(RowSpace.DATA), expected);
            } else {
                rows.flush();
                if (action < 172) {
                    cursors.add(new OpenCursor(
                            action % 2 == 0
                                    ? rows.scan(RowSpace.DATA, SLOT, null)
                                    : rows.snapshot(SlotSet.ALL),
                            flushed));
                }
            }
        }
        assertThat(deltas).isGreaterThan(500);
    }

    @Test
    void a_page_is_written_whole_once_its_deltas_outweigh_it() {
        changeAndFlush(1, 100);

        assertThat(rows.deltasWritten()).isBetween(85L, 95L);
        assertThat(Row.of(storedRow(1)).sequence()).isGreaterThan(80);
    }

    @Test
    void a_transfer_of_the_stored_version_discards_the_later_deltas() {
        changeAndFlush(1, 3);
        transfer(1, Row.of(storedRow(1)));
        rows.flush();

        assertHas(open(LOG_BYTES).scanAll(RowSpace.DATA), expected);
        assertThat(Row.of(storedRow(1)).sequence()).isOne();
    }

    @Test
    void a_stored_row_that_does_not_match_its_deltas_is_reported_as_corrupt() {
        changeAndFlush(1, 3);
        byte[] key = key(1).bytes();
        for (int length : new int[] {10, PAGE_BYTES + 4}) {
            byte[] other = new byte[length];
            Arrays.fill(other, (byte) 'x');
            StoreBatch batch = store.newBatch();
            batch.put(
                    RowSpace.DATA,
                    SLOT,
                    key,
                    Row.page(SLOT, key, new Version(1, 1), other).bytes());
            store.write(batch);

            assertThatThrownBy(() -> open(LOG_BYTES).find(key(1)))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("checksum");
        }
    }

    /** Otherwise the store would silently go back to an older row. */
    @Test
    void a_lost_row_of_the_log_is_reported_as_corrupt() {
        changeAndFlush(1, 4);
        try (RowCursor stored = store.scan(RowSpace.DELTA, 2, null)) {
            assertThat(stored.next()).isTrue();
            StoreBatch batch = store.newBatch();
            batch.delete(RowSpace.DELTA, 2, stored.key());
            store.write(batch);
        }

        assertThatThrownBy(() -> open(LOG_BYTES))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("lost");
    }

    @Test
    void a_log_above_its_limit_shrinks_in_steps_and_takes_no_deltas_meanwhile() {
        for (int i = 0; i < 1_000; i++) {
            changeAndFlush(i % 50, 1);
        }
        rows = open(LOG_BYTES / 16);

        changeAndFlush(1, 2);

        assertThat(rows.deltasWritten()).isZero();
        assertThat(new DeltaLog(store, 0, memory).mustShrink()).isTrue();
        changeAndFlush(1, 30);
        assertThat(rows.deltasWritten()).isPositive();
        assertHas(rows.scanAll(RowSpace.DATA), expected);
    }

    @Test
    void the_log_is_bounded_and_an_idle_node_empties_it() {
        for (int i = 0; i < 5_000; i++) {
            changeAndFlush(i % 50, 1);
        }
        assertThat(memory.used(Purpose.DELTAS)).isBetween((long) LOG_BYTES, 2L * LOG_BYTES);

        for (int tick = 0; tick < 40; tick++) {
            rows.runMaintenance(false);
        }

        assertHas(store.scanAll(RowSpace.DATA), expected);
        assertThat(new DeltaLog(store, LOG_BYTES, memory).isEmpty()).isTrue();
    }
}
