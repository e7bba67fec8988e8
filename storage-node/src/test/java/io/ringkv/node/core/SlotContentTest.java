package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.record;
import static io.ringkv.node.core.ScriptedNode.SLOT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.DirtySlots;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotDigest;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.slot.StoredBytes;
import io.ringkv.node.core.storage.slot.WatermarkCleanup;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The content of a slot (rows, digest and watermarks), and its recovery after a restart. */
class SlotContentTest {
    private static final Key KEY = new Key(SLOT, ScriptedNode.KEY.getBytes(StandardCharsets.UTF_8));

    private static final Key OTHER_KEY = new Key(SLOT, new byte[] {'b'});
    private static final Key THIRD_KEY = new Key(SLOT, new byte[] {'c'});

    private final MemoryStore store = new MemoryStore();
    private final Rows rows = new Rows(store, 1 << 20);
    private final Slot slot = new Slot(SLOT, new DirtySlots(), new StoredBytes());

    private void apply(ReplicatedRecord record) {
        AppliedRecord.apply(rows, slot, KEY, record, true);
    }

    private Slot afterRestart() {
        rows.flush();
        return SlotTable.load(store, StoreHealth.INTACT).get(SLOT);
    }

    private void assertSameAfterRestart() {
        Slot loaded = afterRestart();
        assertThat(loaded.digest()).isEqualTo(slot.digest());
        assertThat(loaded.position()).isEqualTo(slot.position());
        assertThat(loaded.syncedTerm()).isEqualTo(slot.syncedTerm());
        assertThat(loaded.watermarks()).isEqualTo(slot.watermarks());
        assertThat(loaded.counts()).usingRecursiveComparison().isEqualTo(slot.counts());
        assertThat(loaded.transferring()).isEqualTo(slot.transferring());
    }

    private void inSyncInTerm5() {
        slot.markSynced(5, 0);
        rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
    }

    private static ReplicatedRecord requestIdRecord(long sequence, long sessionMs) {
        StoredRequestId id = new StoredRequestId(
                new RequestId(sessionMs, 1, sequence),
                new Version(5, sequence),
                RequestResult.CONFLICT);
        Row note = Row.note(SLOT, KEY.bytes(), new Version(5, sequence));
        return new ReplicatedRecord(
                SLOT,
                5,
                Version.NONE,
                false,
                KEY.bytes(),
                note,
                id,
                ReplicatedRecord.UNKNOWN_LENGTH);
    }

    private static ReplicatedRecord sessionFloorRecord(long sequence, long floorMs) {
        byte[] none = new byte[0];
        Row row = Row.floor(SLOT, none, new Version(5, sequence), floorMs);
        return new ReplicatedRecord(
                SLOT, 5, Version.NONE, false, none, row, null, ReplicatedRecord.UNKNOWN_LENGTH);
    }

    @Test
    void digest_and_position_follow_from_the_rows() {
        inSyncInTerm5();
        apply(record(5, 1, "a"));
        apply(record(5, 2, "b"));
        apply(requestIdRecord(3, 1000));
        assertThat(slot.counts().keys()).isEqualTo(1);
        assertSameAfterRestart();
    }

    @Test
    void a_floor_drops_older_ids_keeps_younger_ones_and_is_still_there_after_a_restart() {
        inSyncInTerm5();
        apply(requestIdRecord(1, 1000));
        apply(requestIdRecord(2, 3000));
        apply(sessionFloorRecord(3, 2000));
        rows.flush();
        RequestIds ids = new RequestIds(rows, new ClusterClock(() -> 0));
        assertThat(ids.find(slot, KEY, null, new RequestId(1000, 1, 1))).isNull();
        assertThat(ids.find(slot, KEY, null, new RequestId(3000, 1, 2))).isNotNull();
        assertThat(slot.sessions().oldestMs()).isEqualTo(3000);
        assertSameAfterRestart();
    }

    @Test
    void two_slots_that_differ_in_their_floor_alone_have_different_digests() {
        long before = slot.digest();
        WatermarkCleanup.raise(rows, slot, slot.watermarks().withFloor(2000));
        assertThat(slot.digest()).isNotEqualTo(before);
    }

    private void apply(Key key, Row row, Version previous, boolean replacesLive) {
        AppliedRecord.apply(
                rows,
                slot,
                key,
                new ReplicatedRecord(
                        SLOT,
                        5,
                        previous,
                        replacesLive,
                        key.bytes(),
                        row,
                        null,
                        ReplicatedRecord.UNKNOWN_LENGTH),
                true);
    }

    private void delete(Key key, long sequence, @Nullable RequestId id) {
        apply(
                key,
                Row.tombstone(SLOT, key.bytes(), new Version(5, sequence), id),
                Version.NONE,
                false);
    }

    private void purge(long sequence, long through) {
        Key none = new Key(SLOT, new byte[0]);
        Row row = Row.purge(SLOT, none.bytes(), new Version(5, sequence), new Version(5, through));
        apply(none, row, Version.NONE, false);
    }

    private boolean isStored(Key key) {
        rows.flush();
        return store.get(RowSpace.DATA, SLOT, key.bytes()) != null;
    }

    @Test
    void a_purge_drops_tombstones_up_to_its_watermark_and_leaves_later_ones_and_values() {
        inSyncInTerm5();
        apply(record(5, 1, "a"));
        delete(OTHER_KEY, 2, null);
        delete(THIRD_KEY, 3, null);
        assertThat(slot.counts().unpurged()).isEqualTo(2);
        purge(4, 2);
        assertThat(isStored(KEY)).isTrue();
        assertThat(isStored(OTHER_KEY)).isFalse();
        assertThat(isStored(THIRD_KEY)).isTrue();
        assertThat(rows.find(OTHER_KEY)).isNull();
        assertThat(slot.counts().tombstones()).isEqualTo(1);
        assertThat(slot.counts().unpurged()).isEqualTo(1);
        assertThat(new SlotScan(rows, slot).readAll().matchesExpected()).isTrue();
        assertSameAfterRestart();
    }

    @Test
    void a_tombstone_keeps_its_request_id_until_the_floor_passes_it() {
        inSyncInTerm5();
        delete(OTHER_KEY, 1, new RequestId(1000, 1, 1));
        purge(2, 1);
        assertThat(isStored(OTHER_KEY)).isTrue();
        assertThat(slot.counts().unpurged()).isZero();
        assertThat(slot.sessions().oldestMs()).isEqualTo(1000);
        assertThat(afterRestart().sessions().oldestMs()).isEqualTo(1000);
        apply(sessionFloorRecord(3, 2000));
        assertThat(isStored(OTHER_KEY)).isFalse();
        assertThat(slot.counts().tombstones()).isZero();
        assertSameAfterRestart();
    }

    @Test
    void a_key_that_is_written_again_after_its_tombstone_was_purged_counts_once() {
        inSyncInTerm5();
        delete(OTHER_KEY, 1, null);
        purge(2, 1);
        Row again = Row.put(SLOT, OTHER_KEY.bytes(), new Version(5, 3), null, new byte[] {1});
        apply(OTHER_KEY, again, Version.NONE, false);
        assertThat(slot.counts().keys()).isEqualTo(1);
        assertSameAfterRestart();
    }

    @Test
    void slot_metadata_from_before_purges_existed_is_read() {
        inSyncInTerm5();
        apply(sessionFloorRecord(1, 2000));
        byte[] metadata = slot.encodeMetadata();
        Slot read = new Slot(SLOT, new DirtySlots(), new StoredBytes());
        read.restoreMetadata(Arrays.copyOf(metadata, 25));
        assertThat(read.watermarks())
                .isEqualTo(new SlotWatermarks(2000, Version.NONE, Version.NONE));
        assertThat(read.position()).isEqualTo(1);
    }

    @Test
    void the_position_does_not_change_during_a_partial_transfer() {
        inSyncInTerm5();
        apply(record(5, 1, "a"));
        slot.startTransfer(7);
        rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        apply(record(7, 1, "b"));
        assertThat(slot.position()).isEqualTo(1);
        assertThat(slot.syncedTerm()).isEqualTo(5);
        assertThat(slot.report().transferring()).isTrue();
    }

    @Test
    void a_scan_reads_a_snapshot_in_steps() {
        inSyncInTerm5();
        apply(record(5, 1, "a"));
        apply(requestIdRecord(2, 3000));
        SlotScan scan = new SlotScan(rows, slot);
        long before = slot.digest();
        assertThat(scan.read(1)).as("a key is read with its request id").isEqualTo(2);
        apply(record(5, 3, "b"));
        rows.flush();
        assertThat(scan.done()).isFalse();
        assertThat(scan.read(10)).isBetween(1, 2);
        assertThat(scan.done()).isTrue();
        assertThat(scan.read(10)).isZero();
        assertThat(scan.rows()).isEqualTo(2);
        assertThat(scan.counts().keys()).isEqualTo(1);
        assertThat(scan.matchesExpected()).isTrue();
        assertThat(scan.report().digest()).isEqualTo(before).isNotEqualTo(slot.digest());
        assertThat(scan.report().position()).isEqualTo(2);
    }

    @Test
    void a_request_id_with_another_result_or_session_has_another_digest() {
        RequestId id = new RequestId(1000, 1, 2);
        Version version = new Version(5, 1);
        long digest = SlotDigest.of(KEY, new StoredRequestId(id, version, RequestResult.CONFLICT));
        assertThat(SlotDigest.of(KEY, new StoredRequestId(id, version, RequestResult.WRITTEN)))
                .isNotEqualTo(digest);
        RequestId later = new RequestId(1001, 1, 2);
        assertThat(SlotDigest.of(KEY, new StoredRequestId(later, version, RequestResult.CONFLICT)))
                .isNotEqualTo(digest);
    }

    @Test
    void a_corrupt_request_id_row_counts_as_absent_and_is_detected() {
        apply(requestIdRecord(1, 1000));
        rows.flush();
        byte[] rowKey = StoredRequestId.rowKey(KEY.bytes(), new RequestId(1000, 1, 1));
        byte[] row = store.get(RowSpace.REQUEST, SLOT, rowKey).clone();
        row[row.length - 1] = 77;
        try (StoreBatch batch = store.newBatch()) {
            batch.put(RowSpace.REQUEST, SLOT, rowKey, row);
            store.write(batch);
        }
        SlotScan scan = new SlotScan(rows, slot).readAll();
        assertThat(scan.matchesExpected()).isFalse();
        assertThat(scan.report().digest()).isEqualTo(SlotDigest.of(SlotWatermarks.NONE));
    }

    @Test
    void a_corrupt_row_is_an_error_and_never_reads_as_absent() {
        byte[] row = Row.put(SLOT, KEY.bytes(), new Version(5, 1), null, new byte[] {1})
                .bytes();
        row[row.length - 5] ^= 1;
        try (StoreBatch batch = store.newBatch()) {
            batch.put(RowSpace.DATA, SLOT, KEY.bytes(), row);
            store.write(batch);
        }
        assertThatThrownBy(() -> rows.find(KEY)).isInstanceOf(StoreException.class);
        assertThatThrownBy(this::afterRestart).isInstanceOf(StoreException.class);
    }

    @Test
    void every_slot_of_a_suspect_store_is_suspect() {
        assertThat(SlotTable.load(store, StoreHealth.SUSPECT).get(7).suspect()).isTrue();
    }
}
