package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.DeltaRows;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A process may crash between any two batches, so each batch must leave saved slot states that match the rows. */
@Tag("thorough")
class SlotStatesTest {
    private static final int TERM = 5;
    private static final long LONG_JOURNAL = 500_000;
    private static final List<Integer> SLOTS = List.of(0, 7, 16_384);

    private final MemoryStore memory = new MemoryStore();
    private final Store store = new Store();
    private SlotTable slots = SlotTable.load(store, StoreHealth.INTACT);
    private Rows rows = newRows();
    private int fullScans;

    /**
     * A store that keeps slot states. It counts full scans, and checks the states against the rows after each batch.
     */
    private final class Store implements KeyValueStore {
        boolean keepsStates = true;
        boolean lacksRows;

        @Override
        public byte @Nullable [] get(RowSpace space, int slot, byte[] key) {
            return memory.get(space, slot, key);
        }

        @Override
        public StoreBatch newBatch() {
            return memory.newBatch();
        }

        @Override
        public void write(StoreBatch batch) {
            memory.write(batch);
            if (keepsStates && !lacksRows) {
                requireStatesMatchRows();
            }
        }

        @Override
        public void sync() {
            memory.sync();
        }

        @Override
        public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
            return memory.scan(space, slot, afterKey);
        }

        @Override
        public RowCursor scanAll(RowSpace space) {
            fullScans += space == RowSpace.DATA ? 1 : 0;
            return memory.scanAll(space);
        }

        @Override
        public RowSnapshot snapshot(SlotSet slots) {
            return memory.snapshot(slots);
        }

        @Override
        public KeyCursor scanKeyList(int database, byte @Nullable [] from, boolean backwards) {
            return memory.scanKeyList(database, from, backwards);
        }

        @Override
        public long bytesOnDisk() {
            return memory.bytesOnDisk();
        }

        @Override
        public boolean writesSlotStatePerBatch() {
            return keepsStates;
        }

        @Override
        public void close() {
            memory.close();
        }
    }

    private Rows newRows() {
        Rows created = new Rows(store, 1 << 20);
        created.beforeWriting(slots::addStatesTo);
        return created;
    }

    private void requireStatesMatchRows() {
        SlotTable loaded = SlotTable.load(store, StoreHealth.INTACT);
        for (int number : SLOTS) {
            Slot slot = loaded.get(number);
            SlotScan scan = new SlotScan(new Rows(memory, 0), slot).readAll();
            assertThat(slot.digest()).isEqualTo(scan.report().digest());
            assertThat(slot.counts().keys()).isEqualTo(scan.counts().keys());
            assertThat(slot.counts().tombstones()).isEqualTo(scan.counts().tombstones());
            requireKnownIds(slot);
        }
    }

    /** An id that the slot does not know looks like that of a new request, which is then applied twice. */
    private void requireKnownIds(Slot slot) {
        try (RowCursor ids = memory.scan(RowSpace.REQUEST, slot.number(), null)) {
            while (ids.next()) {
                RequestId storedId = StoredRequestId.decode(ids.row()).id();
                assertThat(slot.sessions().mayHave(storedId)).as("%s", storedId).isTrue();
            }
        }
    }

    /** Writes random records, with request ids and watermarks, as a primary would. */
    private final class Writer {
        final SplittableRandom random = new SplittableRandom(11);
        final long[] sequences = new long[3];

        void write() {
            int index = random.nextInt(SLOTS.size());
            Slot slot = slots.get(SLOTS.get(index));
            Version version = new Version(TERM, ++sequences[index]);
            int kind = random.nextInt(12);
            if (kind < 2) {
                byte[] none = {};
                long floor = slot.watermarks().floorMs() + random.nextInt(3);
                Row mark = kind == 0
                        ? Row.floor(slot.number(), none, version, floor)
                        : Row.purge(
                                slot.number(),
                                none,
                                version,
                                new Version(TERM, Math.max(1, version.sequence() - 5)));
                apply(slot, new Key(slot.number(), none), mark, null);
                return;
            }
            // No key belongs to two slots of one database.
            byte[] name = {(byte) index, (byte) random.nextInt(9)};
            Key key = new Key(slot.number(), name);
            RequestId id = new RequestId(slot.watermarks().floorMs(), 3, version.sequence());
            Row row = kind < 6
                    ? Row.tombstone(slot.number(), key.bytes(), version, kind < 4 ? id : null)
                    : Row.put(slot.number(), key.bytes(), version, null, new byte[kind]);
            StoredRequestId storedRequestId =
                    kind > 9 ? new StoredRequestId(id, version, RequestResult.WRITTEN) : null;
            apply(slot, key, row, storedRequestId);
        }

        private void apply(Slot slot, Key key, Row row, @Nullable StoredRequestId storedRequestId) {
            Row replaced = rows.find(key);
            AppliedRecord.apply(
                    rows,
                    slot,
                    key,
                    new ReplicatedRecord(
                            slot.number(),
                            TERM,
                            replaced == null ? Version.NONE : replaced.version(),
                            replaced != null && replaced.isPut(),
                            key.bytes(),
                            row,
                            storedRequestId,
                            ReplicatedRecord.UNKNOWN_LENGTH),
                    true);
        }
    }

    private void writeRandomRecords() {
        for (int number : SLOTS) {
            slots.get(number).markSynced(TERM, 0);
            rows.putSlotMetadata(number, slots.get(number).encodeMetadata());
        }
        Writer writer = new Writer();
        for (int i = 0; i < 600; i++) {
            writer.write();
            if (i % 7 == 0) {
                rows.flush();
            }
        }
        rows.flush();
    }

    private static List<Object> stateOf(Slot slot) {
        List<Object> stateOf =
                new ArrayList<>(List.of(slot.report(), slot.watermarks(), slot.bytes()));
        stateOf.add(slot.counts().keys());
        stateOf.add(slot.counts().unpurged());
        return stateOf;
    }

    private long journalRows() {
        DeltaRows journal = DeltaRows.ofSlotStates();
        journal.loadRange(memory);
        return journal.size();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 200, LONG_JOURNAL})
    void a_start_restores_the_states_and_reads_no_rows(long journalBytes) {
        slots.limitJournal(journalBytes);
        writeRandomRecords();
        fullScans = 0;
        SlotTable restored = SlotTable.load(store, StoreHealth.INTACT);
        assertThat(fullScans).isZero();
        SLOTS.forEach(number ->
                assertThat(stateOf(restored.get(number))).isEqualTo(stateOf(slots.get(number))));
    }

    /** A recovery may fetch a slot from a replica that is behind this one in the same term. */
    @Test
    void the_journal_does_not_bring_back_writes_that_a_transfer_has_undone() {
        slots.limitJournal(LONG_JOURNAL);
        writeRandomRecords();
        Slot slot = slots.get(7);
        slot.markSynced(TERM, 1);
        rows.putSlotMetadata(7, slot.encodeMetadata());
        rows.flush();
        assertThat(stateOf(SlotTable.load(store, StoreHealth.INTACT).get(7)))
                .isEqualTo(stateOf(slot));
    }

    /** The previous release would ignore it. */
    @Test
    void there_is_no_journal_by_default() {
        writeRandomRecords();
        assertThat(journalRows()).isZero();
    }

    @Test
    void checkpoints_keep_the_journal_short() {
        slots.limitJournal(200);
        writeRandomRecords();
        assertThat(journalRows()).isLessThan(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"INTACT", "SUSPECT"})
    void the_first_batch_after_a_start_deletes_the_journal(StoreHealth health) {
        slots.limitJournal(LONG_JOURNAL);
        writeRandomRecords();
        assertThat(journalRows()).isGreaterThan(30);
        slots = SlotTable.load(store, health);
        rows = newRows();
        rows.putSlotMetadata(0, slots.get(0).encodeMetadata());
        rows.flush();
        assertThat(journalRows()).isZero();
    }

    /** Otherwise the slot would have the same digest as the other replicas, and never get the lost row back. */
    @Test
    void a_suspect_store_recomputes_its_states_from_the_rows() {
        slots.limitJournal(LONG_JOURNAL);
        writeRandomRecords();
        try (StoreBatch batch = memory.newBatch();
                RowCursor rows = memory.scan(RowSpace.DATA, 7, null)) {
            assertThat(rows.next()).isTrue();
            batch.delete(RowSpace.DATA, 7, rows.key());
            memory.write(batch);
        }
        store.lacksRows = true;
        long before = slots.get(7).digest();
        assertThat(SlotTable.load(store, StoreHealth.INTACT).get(7).digest()).isEqualTo(before);
        slots = SlotTable.load(store, StoreHealth.SUSPECT);
        assertThat(slots.get(7).digest()).isNotEqualTo(before);
        store.lacksRows = false;
        rows = newRows();
        rows.putSlotMetadata(0, slots.get(0).encodeMetadata());
        rows.flush();
        assertThat(SlotTable.load(store, StoreHealth.INTACT).get(7).digest())
                .isEqualTo(slots.get(7).digest());
    }

    @Test
    void states_that_another_kind_of_store_did_not_maintain_are_not_trusted() {
        writeRandomRecords();
        store.keepsStates = false;
        SlotTable unused = SlotTable.load(store, StoreHealth.INTACT);
        store.keepsStates = true;
        fullScans = 0;
        slots = SlotTable.load(store, StoreHealth.INTACT);
        assertThat(fullScans).isPositive();
        rows = newRows();
        rows.putSlotMetadata(0, slots.get(0).encodeMetadata());
        rows.flush();
        fullScans = 0;
        unused = SlotTable.load(store, StoreHealth.INTACT);
        assertThat(fullScans).isZero();
    }
}
