package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.SLOT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.StoredKey;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.DirtySlots;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.slot.StoredBytes;
import io.ringkv.node.core.storage.slot.WatermarkCleanup;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferReader;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Slot transfers between two replicas: chunks are read at the source and applied at the target, fully or partly. */
class CopyTest {
    private static final Key KEY = new Key(SLOT, ScriptedNode.KEY.getBytes(StandardCharsets.UTF_8));
    private static final Key OTHER_KEY = new Key(SLOT, new byte[] {'b'});
    private static final RequestId FIRST = new RequestId(1000, 1, 1);
    private static final RequestId SECOND = new RequestId(1000, 1, 2);

    private final Replica source = new Replica();
    private final Replica target = new Replica();
    private final TransferReader reader = new TransferReader(source.rows, 1 << 16, 1 << 16);
    private final TransferWriter writer = new TransferWriter(target.rows, Rules.ALL, 1 << 16);

    /** One node's replica of the slot. */
    private static final class Replica {
        final MemoryStore store = new MemoryStore();
        final Rows rows = new Rows(store, 1 << 20);
        final Slot slot = new Slot(SLOT, new DirtySlots(), new StoredBytes());

        void apply(Key key, Row row, Version previous, @Nullable StoredRequestId id) {
            boolean replaces = !previous.equals(Version.NONE);
            AppliedRecord.apply(
                    rows,
                    slot,
                    key,
                    new ReplicatedRecord(
                            SLOT,
                            5,
                            previous,
                            replaces,
                            key.bytes(),
                            row,
                            id,
                            ReplicatedRecord.UNKNOWN_LENGTH),
                    true);
        }

        void put(long sequence, @Nullable RequestId id) {
            apply(KEY, row(sequence, id), Version.NONE, null);
        }

        /** Overwrites the key and preserves the request id of the old row, as a primary does. */
        void overwrite(long sequence, @Nullable RequestId id, RequestId first) {
            Version version = new Version(5, sequence - 1);
            StoredRequestId kept = new StoredRequestId(first, version, RequestResult.WRITTEN);
            apply(KEY, row(sequence, id), version, kept);
        }

        void storeRequestId(long sequence, long sessionMs) {
            RequestId id = new RequestId(sessionMs, 1, sequence);
            Version version = new Version(5, sequence);
            apply(
                    KEY,
                    Row.note(SLOT, KEY.bytes(), version),
                    Version.NONE,
                    new StoredRequestId(id, version, RequestResult.CONFLICT));
        }

        void raiseSessionFloor(long sequence, long floorMs) {
            byte[] none = new byte[0];
            apply(
                    new Key(SLOT, none),
                    Row.floor(SLOT, none, new Version(5, sequence), floorMs),
                    Version.NONE,
                    null);
        }

        void purge(long sequence, long through) {
            byte[] none = new byte[0];
            Version version = new Version(5, sequence);
            apply(
                    new Key(SLOT, none),
                    Row.purge(SLOT, none, version, new Version(5, through)),
                    Version.NONE,
                    null);
        }

        @Nullable
        StoredRequestId findRequestId(RequestId id) {
            return new RequestIds(rows, new ClusterClock(() -> 0)).find(slot, KEY, null, id);
        }

        private static Row row(long sequence, @Nullable RequestId id) {
            return row(KEY, sequence, id);
        }

        private static Row row(Key key, long sequence, @Nullable RequestId id) {
            return Row.put(SLOT, key.bytes(), new Version(5, sequence), id, new byte[] {1});
        }
    }

    private boolean applyChunk(TransferChunk chunk) {
        return writer.apply(target.slot, 7, chunk);
    }

    /** @param held the version that the target has, so that only newer rows are sent; null for all rows */
    private TransferChunk readChunk(@Nullable Version held) {
        return TestChunks.read(
                reader, source.slot, null, held == null ? null : new SyncedRange(null, held));
    }

    private void assertSameContent() {
        target.rows.flush();
        assertThat(target.slot.digest()).isEqualTo(source.slot.digest());
        assertThat(new SlotScan(target.rows, target.slot).readAll().matchesExpected())
                .isTrue();
    }

    @Test
    void a_transfer_gives_the_target_the_same_content_and_session_floor() {
        source.put(1, null);
        source.storeRequestId(2, 3000);
        source.raiseSessionFloor(3, 2000);
        target.storeRequestId(9, 1000);
        assertThat(applyChunk(readChunk(null))).isTrue();
        assertSameContent();
        assertThat(target.slot.watermarks().floorMs()).isEqualTo(2000);
        assertThat(target.findRequestId(new RequestId(1000, 1, 9))).isNull();
    }

    @Test
    void the_request_id_of_a_key_without_a_row_is_transferred_too() {
        source.storeRequestId(1, 3000);
        assertThat(applyChunk(readChunk(null))).isTrue();
        assertSameContent();
        assertThat(target.findRequestId(new RequestId(3000, 1, 1))).isNotNull();
    }

    @Test
    void an_incremental_transfer_applies_a_purge_to_a_replica_that_has_the_tombstones() {
        Row tombstone = Row.tombstone(SLOT, OTHER_KEY.bytes(), new Version(5, 1), null);
        source.apply(OTHER_KEY, tombstone, Version.NONE, null);
        applyChunk(readChunk(null));
        source.put(2, null);
        source.purge(3, 1);
        assertThat(applyChunk(readChunk(new Version(5, 1)))).isTrue();
        assertThat(target.rows.find(OTHER_KEY)).isNull();
        assertSameContent();
    }

    @Test
    void an_incremental_transfer_has_only_the_keys_with_newer_data() {
        source.apply(OTHER_KEY, Replica.row(OTHER_KEY, 1, null), Version.NONE, null);
        source.put(2, FIRST);
        source.storeRequestId(3, 1000);
        assertThat(readChunk(new Version(5, 2)).keys()).hasSize(1);
        assertThat(readChunk(new Version(5, 3)).keys()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_incremental_transfer_suffices_when_an_acknowledged_id_was_dropped(
            boolean othersAreKept) {
        source.put(1, FIRST);
        target.put(1, FIRST);
        source.apply(KEY, Replica.row(2, SECOND), new Version(5, 1), null);
        if (othersAreKept) {
            source.storeRequestId(3, 1000);
        }
        assertThat(applyChunk(readChunk(new Version(5, 1)))).isTrue();
        assertThat(target.findRequestId(FIRST)).isNull();
        assertSameContent();
    }

    @Test
    void an_interrupted_transfer_resumes_and_includes_the_missed_writes() {
        Key first = new Key(SLOT, new byte[] {'a'});
        source.apply(first, Replica.row(first, 1, null), Version.NONE, null);
        source.apply(OTHER_KEY, Replica.row(OTHER_KEY, 2, null), Version.NONE, null);
        source.put(3, null);
        TransferReader small = new TransferReader(source.rows, 1, 1);
        applyChunk(TestChunks.read(small, source.slot, null, null));
        applyChunk(TestChunks.read(small, source.slot, first.bytes(), null));
        SyncedRange synced = new SyncedRange(OTHER_KEY.bytes(), new Version(5, 3));
        source.apply(first, Replica.row(first, 4, null), new Version(5, 1), null);
        TransferChunk missed = TestChunks.read(reader, source.slot, null, synced);
        assertThat(missed.keys()).extracting(StoredKey::key).containsExactly(first.bytes());
        assertThat(missed.last()).isFalse();
        TransferChunk rest = TestChunks.read(reader, source.slot, missed.through(), synced);
        assertThat(rest.keys()).extracting(StoredKey::key).containsExactly(KEY.bytes());
        assertThat(applyChunk(missed)).isTrue();
        assertThat(applyChunk(rest)).isTrue();
        assertSameContent();
    }

    @Test
    void during_a_transfer_a_write_beyond_the_transferred_range_waits_for_its_chunk() {
        source.apply(OTHER_KEY, Replica.row(OTHER_KEY, 1, null), Version.NONE, null);
        source.put(2, FIRST);
        applyChunk(TestChunks.read(new TransferReader(source.rows, 1, 1), source.slot, null, null));
        assertThat(target.slot.awaitsTransfer(OTHER_KEY.bytes())).isFalse();
        assertThat(target.slot.awaitsTransfer(KEY.bytes())).isTrue();
        applyChunk(TestChunks.read(reader, source.slot, OTHER_KEY.bytes(), null));
        assertThat(target.slot.awaitsTransfer(KEY.bytes())).isFalse();
    }

    @Test
    void a_request_id_that_no_recovery_saw_is_removed_with_its_row() {
        RequestId leftover = new RequestId(1000, 1, 9);
        source.put(1, FIRST);
        source.overwrite(2, null, FIRST);
        target.put(9, leftover);
        applyChunk(readChunk(null));
        assertThat(target.findRequestId(leftover)).isNull();
    }

    @Test
    void a_partial_transfer_already_applies_the_session_floor_of_the_source() {
        target.storeRequestId(1, 1000);
        target.rows.flush();
        source.apply(OTHER_KEY, Replica.row(OTHER_KEY, 1, null), Version.NONE, null);
        source.storeRequestId(2, 3000);
        source.raiseSessionFloor(7, 2000);
        TransferChunk firstChunk =
                TestChunks.read(new TransferReader(source.rows, 1, 1), source.slot, null, null);
        assertThat(firstChunk.last()).isFalse();
        applyChunk(firstChunk);
        target.rows.flush();
        assertThat(target.slot.watermarks().floorMs()).isEqualTo(2000);
        assertThat(SlotTable.load(target.store, StoreHealth.INTACT)
                        .get(SLOT)
                        .watermarks()
                        .floorMs())
                .isEqualTo(2000);
    }

    @Test
    void nothing_of_a_chunk_with_a_corrupt_row_is_applied() {
        target.put(9, null);
        long before = target.slot.digest();
        byte[] broken = Replica.row(OTHER_KEY, 1, null).bytes().clone();
        broken[broken.length - 1] ^= 1;
        StoredKey good = new StoredKey(KEY.bytes(), Replica.row(2, null).bytes(), List.of());
        StoredKey bad = new StoredKey(OTHER_KEY.bytes(), broken, List.of());
        TransferChunk chunk = new TransferChunk(
                false, 2, 0, SlotWatermarks.NONE, 0, null, null, List.of(bad, good));
        assertThat(applyChunk(chunk)).isFalse();
        assertThat(target.slot.transferring()).isFalse();
        assertThat(target.slot.digest()).isEqualTo(before);
        assertThat(target.rows.find(KEY).sequence()).isEqualTo(9);
    }

    /** After a crash within the turn, storing only one of them would make this replica differ from the others. */
    @Test
    void a_floor_and_the_deletions_that_it_causes_are_stored_atomically() {
        source.storeRequestId(1, 1000);
        Row tombstone = Row.tombstone(SLOT, OTHER_KEY.bytes(), new Version(5, 2), null);
        source.apply(OTHER_KEY, tombstone, Version.NONE, null);
        source.rows.flush();
        long before = source.slot.digest();
        source.raiseSessionFloor(3, 2000);
        assertThat(stored().digest()).isEqualTo(before);
        source.rows.flush();
        assertThat(stored().watermarks().floorMs()).isEqualTo(2000);
        assertThat(stored().digest()).isEqualTo(source.slot.digest());
    }

    private Slot stored() {
        return SlotTable.load(source.store, StoreHealth.INTACT).get(SLOT);
    }

    @Test
    void two_contents_of_one_version_stop_the_node() {
        target.put(1, null);
        target.rows.flush();
        Row conflicting = Row.put(SLOT, KEY.bytes(), new Version(5, 1), null, new byte[] {9});
        TransferChunk chunk = new TransferChunk(
                false,
                1,
                0,
                SlotWatermarks.NONE,
                0,
                null,
                null,
                List.of(new StoredKey(KEY.bytes(), conflicting.bytes(), List.of())));
        assertThatThrownBy(() -> applyChunk(chunk))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("two contents");
    }

    @Test
    void a_transfer_repairs_a_corrupt_row() {
        source.put(1, null);
        TransferChunk fullChunk = readChunk(null);
        applyChunk(fullChunk);
        target.rows.flush();
        byte[] row = target.rows.find(KEY).bytes().clone();
        row[row.length - 5] ^= 1;
        try (StoreBatch batch = target.store.newBatch()) {
            batch.put(RowSpace.DATA, SLOT, KEY.bytes(), row);
            target.store.write(batch);
        }
        assertThat(new SlotScan(target.rows, target.slot).readAll().matchesExpected())
                .isFalse();
        assertThat(applyChunk(fullChunk)).isTrue();
        assertSameContent();
    }

    @Test
    void a_higher_floor_scans_no_data_rows_when_no_tombstone_can_be_dropped() {
        List<RowSpace> scanned = new ArrayList<>();
        KeyValueStore recordingScans = recordingScans(source.store, scanned);
        Row tombstone = Row.tombstone(SLOT, OTHER_KEY.bytes(), new Version(5, 2), SECOND);
        source.apply(OTHER_KEY, tombstone, Version.NONE, null);
        source.storeRequestId(3, 400);
        source.rows.flush();
        WatermarkCleanup.raise(
                new Rows(recordingScans, 1 << 20), source.slot, SlotWatermarks.NONE.withFloor(500));
        assertThat(scanned).containsExactly(RowSpace.REQUEST);
        assertThat(source.slot.sessions().mayHave(SECOND)).isTrue();
    }

    /** Wraps the store, and records each scanned row space in the list. */
    private static KeyValueStore recordingScans(KeyValueStore store, List<RowSpace> scanned) {
        return (KeyValueStore) Proxy.newProxyInstance(
                KeyValueStore.class.getClassLoader(),
                new Class<?>[] {KeyValueStore.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("scan")) {
                        scanned.add((RowSpace) arguments[0]);
                    }
                    return method.invoke(store, arguments);
                });
    }

    @Test
    void a_few_newer_keys_are_applied_without_reading_the_slot() {
        for (int i = 1; i <= 100; i++) {
            Key key = new Key(SLOT, new byte[] {'k', (byte) i});
            source.apply(key, Replica.row(key, i, null), Version.NONE, null);
        }
        applyChunk(readChunk(null));
        target.rows.flush();
        Version held = new Version(5, 100);
        Key changed = new Key(SLOT, new byte[] {'k', 50});
        source.apply(changed, Replica.row(changed, 101, FIRST), new Version(5, 50), null);

        List<RowSpace> scanned = new ArrayList<>();
        Rows rows = new Rows(recordingScans(target.store, scanned), 1 << 20);
        assertThat(new TransferWriter(rows, Rules.ALL, 1 << 16)
                        .apply(target.slot, 7, readChunk(held)))
                .isTrue();
        rows.flush();
        assertThat(scanned).containsOnly(RowSpace.REQUEST);
        assertSameContent();
    }
}
