package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.memory.MemoryAccount;
import io.ringkv.protocol.memory.MemoryBudget;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.RowDelta;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

class HotRowsTest {
    private static final int SLOT = 7;
    private static final int BUDGET_BYTES = 1 << 20;

    private final MemoryAccount memory = new MemoryBudget(BUDGET_BYTES).openAccount();
    private final Rows rows = new Rows(new MemoryStore(), 0, 16 << 10, memory);
    private long sequence;

    private static Key key(int number) {
        return new Key(SLOT, Integer.toString(number).getBytes(StandardCharsets.US_ASCII));
    }

    private Row page(Key key) {
        return Row.page(SLOT, key.bytes(), new Version(1, ++sequence), new byte[1_000]);
    }

    private Row read(Key key) {
        rows.flush();
        return Objects.requireNonNull(rows.find(SLOT, key));
    }

    /** Rows are equal only if they are the same object. */
    private boolean isHot(Key key) {
        Row first = read(key);
        return read(key).equals(first);
    }

    private void writeAndRead(int count) {
        for (int i = 0; i < count; i++) {
            rows.put(SLOT, key(i), page(key(i)));
            read(key(i));
        }
    }

    @Test
    void each_kind_of_write_replaces_a_hot_row() {
        Key key = key(0);
        writeAndRead(1);
        List<Consumer<Row>> writes = List.of(
                row -> rows.put(SLOT, key, row),
                row -> rows.apply(SLOT, key, row),
                row -> rows.change(
                        SLOT,
                        key,
                        row,
                        Objects.requireNonNull(RowDelta.between(read(key).bytes(), row.bytes()))),
                row -> {
                    rows.batch().put(RowSpace.DATA, SLOT, key.bytes(), row.bytes());
                    rows.invalidate(SLOT, key);
                });
        for (Consumer<Row> write : writes) {
            assertThat(isHot(key)).isTrue();
            write.accept(page(key));
            assertThat(read(key).sequence()).isEqualTo(sequence);
        }
    }

    @Test
    void a_full_cache_admits_a_row_that_is_read_often() {
        writeAndRead(2_000);
        assertThat(isHot(key(1_999))).isFalse();
        for (int i = 0; i < 100; i++) {
            read(key(1_999));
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
}
