package io.ringkv.node.core.storage.transfer;

import static io.ringkv.node.core.ScriptedNode.SLOT;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.StoredKey;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.Stream;

class TransferWriterTest {
    private static final Key KEY = new Key(SLOT, new byte[] {'k'});

    private final MemoryStore store = new MemoryStore();
    private final Rows rows = new Rows(store, 0);
    private final Slot slot = SlotTable.load(store, StoreHealth.EMPTY).get(SLOT);
    private final TransferWriter writer = new TransferWriter(rows, Rules.ALL, 1 << 16);

    private static StoredRequestId storedId(long number) {
        return new StoredRequestId(
                new RequestId(1, 2, number), new Version(5, number), RequestResult.WRITTEN);
    }

    private void transfer(boolean isIncremental, StoredRequestId... ids) {
        StoredKey key = new StoredKey(
                KEY.bytes(), null, Stream.of(ids).map(StoredRequestId::encode).toList());
        writer.apply(
                slot,
                6,
                new TransferChunk(
                        isIncremental,
                        1,
                        0,
                        SlotWatermarks.NONE,
                        0,
                        null,
                        KEY.bytes(),
                        List.of(key)));
    }

    /** A new primary executes retries in the turn in which it has fetched the slot. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_id_of_a_discarded_write_is_gone_before_the_batch_is_stored(boolean isIncremental) {
        StoredRequestId kept = storedId(1);
        StoredRequestId discarded = storedId(2);
        transfer(isIncremental, kept, discarded);
        rows.flush();
        assertThat(rows.findRequestId(KEY, discarded.id())).isEqualTo(discarded);

        transfer(isIncremental, kept);

        assertThat(rows.findRequestId(KEY, discarded.id())).isNull();
        assertThat(rows.findRequestId(KEY, kept.id())).isEqualTo(kept);
    }
}
