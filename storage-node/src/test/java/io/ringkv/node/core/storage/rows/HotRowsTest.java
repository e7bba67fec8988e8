package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.RowDelta;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.CachedPage;
import io.ringkv.redis.tree.Page;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

class HotRowsTest {
    private static final int SLOT = 7;
    private static final int BUDGET_BYTES = 1 << 20;

    private final MemoryAccount memory = new MemoryBudget(BUDGET_BYTES).openAccount();
    private Rows rows = new Rows(new MemoryStore(), 0, 16 << 10, memory);
    private long sequence;

    private static Key key(int number) {
        return new Key(SLOT, Integer.toString(number).getBytes(StandardCharsets.US_ASCII));
    }

    private Row page(Key key) {
        return Row.page(SLOT, key.bytes(), new Version(1, ++sequence), new byte[201]);
    }

    private Row string(Key key) {
        return Row.put(SLOT, key.bytes(), new Version(1, ++sequence), null, new byte[5_000]);
    }

    private Page readPage(Key key) {
        return Objects.requireNonNull(rows.readPage(key));
    }

    /** Returns the next version of a page, as an operation writes it. */
    private Row rewrite(Key key) {
        return readPage(key).toRow(SLOT, key.bytes(), new Version(1, ++sequence));
    }

    private byte[] deltaTo(Key key, Row row) {
        return Objects.requireNonNull(RowDelta.between(read(key).bytes(), row.bytes()));
    }

    private Row read(Key key) {
        rows.flush();
        return Objects.requireNonNull(rows.find(key, Rows.Need.PART_OF_VALUE));
    }

    /** Rows are equal only if they are the same object. */
    private boolean isHot(Key key) {
        Row first = read(key);
        return first.isPage()
                ? readPage(key).cachedOriginal() != null
                : read(key).equals(first);
    }

    private void writeAndRead(int count) {
        for (int i = 0; i < count; i++) {
            rows.put(key(i), page(key(i)));
            readPage(key(i));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_kind_of_write_replaces_a_hot_row(boolean isPage) {
        Key key = key(0);
        Supplier<Row> next = () -> isPage ? page(key) : string(key);
        rows.put(key, next.get());
        List<Consumer<Row>> writes = List.of(
                row -> rows.put(key, row),
                row -> rows.apply(key, row),
                row -> rows.change(key, row, deltaTo(key, row)),
                row -> {
                    rows.batch(SLOT).put(RowSpace.DATA, SLOT, key.bytes(), row.bytes());
                    rows.invalidate(key);
                });
        for (Consumer<Row> write : writes) {
            assertThat(isHot(key)).isTrue();
            write.accept(next.get());
            assertThat(read(key).sequence()).isEqualTo(sequence);
        }
    }

    @Test
    void a_full_cache_admits_a_row_that_is_read_often() {
        writeAndRead(2_000);
        assertThat(isHot(key(1_999))).isFalse();
        for (int i = 0; i < 100; i++) {
            readPage(key(1_999));
        }
        assertThat(isHot(key(1_999))).isTrue();
        assertThat(memory.used(Purpose.ROW_CACHE)).isBetween(BUDGET_BYTES / 10L, BUDGET_BYTES / 8L);
    }

    @Test
    void the_memory_returns_when_others_need_it() {
        writeAndRead(100);
        memory.reservation(Purpose.COMMANDS).add(BUDGET_BYTES / 2);
        rows.shrinkCache(0);
        assertThat(memory.used(Purpose.ROW_CACHE)).isZero();
        assertThat(isHot(key(0))).isFalse();
    }

    @Test
    void a_written_page_stays_decoded_and_its_earlier_rows_do_not_change() {
        Key key = key(0);
        writeAndRead(1);
        CachedPage cached = readPage(key).cachedOriginal();
        List<Row> versions = new ArrayList<>(List.of(read(key)));

        for (int i = 0; i < 4; i++) {
            Row row = rewrite(key);
            if (i % 2 == 0) {
                rows.put(key, row);
            } else {
                rows.change(key, row, deltaTo(key, row));
            }
            versions.add(row);
            assertThat(read(key).bytes()).isEqualTo(row.bytes());
        }

        assertThat(readPage(key).cachedOriginal()).isNotNull().isSameAs(cached);
        assertThat(versions)
                .allMatch(row -> row.intactFor(SLOT, key.bytes()))
                .extracting(Row::sequence)
                .containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void a_page_that_is_evicted_and_read_again_during_an_operation_is_still_replaced() {
        writeAndRead(1);
        Row row = rewrite(key(0));
        evictAll();
        assertThat(isHot(key(0))).isTrue();

        rows.put(key(0), row);

        assertThat(read(key(0)).bytes()).isEqualTo(row.bytes());
    }

    @Test
    void a_replica_replaces_the_pages_that_it_has_evicted_to_the_row_cache() {
        rows = new Rows(new MemoryStore(), 64 << 10, 0, memory);
        for (int i = 0; i < 50; i++) {
            rows.apply(key(i), page(key(i)));
            for (int misses = 0; misses < 100; misses++) {
                readPage(key(i));
            }
        }

        for (int i = 0; i < 50; i++) {
            rows.apply(key(i), page(key(i)));
            assertThat(Objects.requireNonNull(rows.peek(key(i))).sequence()).isEqualTo(sequence);
        }
    }

    private void evictAll() {
        Reservation other = memory.reservation(Purpose.COMMANDS);
        other.add(BUDGET_BYTES / 2);
        rows.shrinkCache(0);
        other.releaseAll();
        rows.shrinkCache(0);
    }

    @Test
    void a_page_stays_decoded_when_it_is_written_in_the_background() {
        writeAndRead(1);
        CachedPage cached = readPage(key(0)).cachedOriginal();

        rows.put(key(0), page(key(0)));

        assertThat(readPage(key(0)).cachedOriginal()).isNotNull().isSameAs(cached);
    }
}
