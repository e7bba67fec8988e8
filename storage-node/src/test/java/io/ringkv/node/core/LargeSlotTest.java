package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.RowDeleter;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.LaggingSlots;
import io.ringkv.node.core.storage.slot.LogTail;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.transfer.ChangedKeys;
import io.ringkv.node.core.storage.transfer.ChunkReader;
import io.ringkv.node.core.storage.transfer.CommonPosition;
import io.ringkv.node.core.storage.transfer.Differences;
import io.ringkv.node.core.storage.transfer.StagedTransfers;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferInstaller;
import io.ringkv.node.core.storage.transfer.TransferReader;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** No event loop turn reads more than a few chunks' worth of rows, however large the slot is, or keeps a cursor open over writes. */
@Tag("thorough")
class LargeSlotTest {
    private static final int TERM = 5;
    private static final int KEYS = 3_000;
    /** A chunk has up to 32 keys, out of 256. */
    private static final int CHUNK_BYTES = 8_192;

    private static final int ROWS_PER_TURN = 300;
    private static final Key NO_KEY = new Key(SLOT, new byte[0]);

    private final Replica source = new Replica(new MemoryStore());
    private Replica target = new Replica(new MemoryStore());
    private final TransferReader reader = new TransferReader(source.rows, CHUNK_BYTES, 1 << 20);
    private long sequence;
    private Supplier<ReplicatedRecord> betweenChunks = () -> put((int) (sequence * 31 % KEYS));

    /** One node's replica of the slot, on a store that counts reads. */
    private static final class Replica {
        final MemoryStore store;
        final Rows rows;
        final SlotTable slots;
        final Slot slot;
        final TransferWriter writer;
        final StagedTransfers staged;
        final TransferInstaller installer;
        final List<byte @Nullable []> scannedAfter = new ArrayList<>();
        int rowsRead;
        int openCursors;

        Replica(MemoryStore store) {
            this.store = store;
            rows = new Rows(
                    proxy(KeyValueStore.class, (self, method, arguments) -> {
                        Object result = method.invoke(store, arguments);
                        rowsRead += method.getName().equals("get") ? 1 : 0;
                        if (method.getName().equals("scan")) {
                            scannedAfter.add((byte[]) arguments[2]);
                            return counting((RowCursor) result);
                        }
                        return result;
                    }),
                    0);
            slots = SlotTable.load(store, StoreHealth.INTACT);
            slot = slots.get(SLOT);
            writer = new TransferWriter(rows, Rules.ALL, CHUNK_BYTES);
            staged = new StagedTransfers(slots, rows);
            installer = new TransferInstaller(slots, rows, writer, staged, CHUNK_BYTES);
        }

        private RowCursor counting(RowCursor cursor) {
            openCursors++;
            return proxy(RowCursor.class, (self, method, arguments) -> {
                rowsRead += method.getName().equals("next") ? 1 : 0;
                openCursors -= method.getName().equals("close") ? 1 : 0;
                return method.invoke(cursor, arguments);
            });
        }

        private static <T> T proxy(Class<T> type, InvocationHandler handler) {
            return type.cast(
                    Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        }

        void apply(ReplicatedRecord record) {
            AppliedRecord.apply(rows, slot, new Key(SLOT, record.key()), record, false);
        }

        void turn(int rowsMax, Runnable work) {
            rowsRead = 0;
            work.run();
            rows.flush();
            assertThat(rowsRead).as("rows read in one turn").isLessThanOrEqualTo(rowsMax);
            assertThat(openCursors == 0 || writer.recounts().isRunning(slot))
                    .as("only a slot that is not written keeps cursors")
                    .isTrue();
        }

        void finishWork() {
            while (installer.hasPendingWork()) {
                turn(ROWS_PER_TURN, installer::endTurn);
                staged.endTurn();
            }
        }

        boolean hasRows(RowSpace space) {
            try (RowCursor cursor = rows.scan(space, SLOT, null)) {
                return cursor.next();
            }
        }
    }

    private static Key key(int number) {
        return new Key(SLOT, new byte[] {(byte) (number >> 8), (byte) number});
    }

    private ReplicatedRecord write(Key key, Row row, @Nullable StoredRequestId id) {
        Row old = source.rows.find(key);
        ReplicatedRecord record = new ReplicatedRecord(
                SLOT,
                TERM,
                old == null ? Version.NONE : old.version(),
                old != null && old.isPut(),
                key.bytes(),
                row,
                id,
                ReplicatedRecord.UNKNOWN_LENGTH);
        source.apply(record);
        return record;
    }

    private Version nextVersion() {
        return new Version(TERM, ++sequence);
    }

    private ReplicatedRecord put(int number) {
        Key key = key(number);
        return write(key, Row.put(SLOT, key.bytes(), nextVersion(), null, new byte[] {1}), null);
    }

    private ReplicatedRecord delete(int number) {
        Key key = key(number);
        return write(key, Row.tombstone(SLOT, key.bytes(), nextVersion(), null), null);
    }

    private ReplicatedRecord purgeAll() {
        Version through = new Version(TERM, sequence);
        return write(NO_KEY, Row.purge(SLOT, NO_KEY.bytes(), nextVersion(), through), null);
    }

    /** Returns what the target has afterwards. */
    private SyncedRange fillBoth() {
        for (int i = 0; i < KEYS; i++) {
            target.apply(put(i));
        }
        return new SyncedRange(null, new Version(TERM, sequence));
    }

    /** Stages a whole transfer, with a write after each chunk, and starts its installation. */
    private void stage(@Nullable SyncedRange synced) {
        stage(synced, null, () -> {});
    }

    private void stage(
            @Nullable SyncedRange synced, @Nullable ChangedKeys differing, Runnable afterTurn) {
        byte[] after = null;
        do {
            try (ChunkReader reading = after == null
                    ? reader.beginSingleChunk(source.slot, synced)
                    : reader.begin(source.slot, after, synced)) {
                for (ChunkReader restricted = reading.restrictedTo(differing);
                        !restricted.done();
                        afterTurn.run()) {
                    source.turn(
                            ROWS_PER_TURN,
                            () -> restricted.read(differing == null ? Integer.MAX_VALUE : 10));
                }
                TransferChunk chunk = reading.chunk();
                assertThat(target.staged.add(target.slot, TERM, chunk, true)).isTrue();
                after = chunk.through();
            }
            if (after != null) {
                assertThat(target.staged.add(target.slot, betweenChunks.get())).isTrue();
            }
        } while (after != null);
        target.installer.begin(target.slot, matches -> assertThat(matches).isTrue());
    }

    private void assertInSync() {
        assertThat(target.slot.transferring()).isFalse();
        assertThat(target.slot.position()).isEqualTo(sequence);
        assertThat(target.slot.digest()).isEqualTo(source.slot.digest());
        assertThat(target.slot.counts()).usingRecursiveComparison().isEqualTo(source.slot.counts());
        assertThat(new SlotScan(target.rows, target.slot).readAll().matchesExpected())
                .isTrue();
        assertThat(target.hasRows(RowSpace.COPY)).isFalse();
    }

    @Test
    void an_installation_catches_up_with_more_records_than_a_turn_would_apply() {
        stage(fillBoth());

        for (int turns = 0; target.slot.isInstalling(); turns++) {
            assertThat(turns).isLessThan(50);
            for (int i = 0; i < 100; i++) {
                ReplicatedRecord record = put(i * 17);
                assertThat(target.staged.isContinuedBy(record)).isTrue();
                assertThat(target.staged.add(target.slot, record)).isTrue();
            }
            target.turn(ROWS_PER_TURN, target.installer::endTurn);
        }

        assertInSync();
    }

    @Test
    void an_installation_takes_no_record_after_a_gap_and_survives_restarts() {
        stage(fillBoth());
        for (int i = 0; i < 500; i++) {
            target.staged.add(target.slot, put(i));
        }
        long digest = source.slot.digest();
        long position = sequence;
        put(1);
        assertThat(target.staged.isContinuedBy(put(2))).isFalse();

        while (target.slot.isInstalling()) {
            target.rows.flush();
            target = new Replica(target.store);
            target.turn(ROWS_PER_TURN, target.installer::endTurn);
        }

        assertThat(target.slot.digest()).isEqualTo(digest);
        assertThat(target.slot.position()).isEqualTo(position);
    }

    @Test
    void rows_that_the_sender_no_longer_has_are_dropped_in_steps() {
        fillBoth();
        for (int i = 10; i < KEYS; i++) {
            delete(i);
        }
        purgeAll();
        assertThat(target.writer.fitsInTurn(
                        target.slot, TestChunks.read(reader, source.slot, null, null)))
                .isFalse();

        stage(null);
        target.finishWork();

        assertInSync();
    }

    @Test
    void a_missed_purge_drops_its_tombstones_in_steps() {
        for (int i = 0; i < KEYS; i++) {
            target.apply(delete(i));
        }
        SyncedRange synced = new SyncedRange(null, new Version(TERM, sequence));
        purgeAll();

        stage(synced);
        target.finishWork();

        assertInSync();
    }

    @Test
    void so_does_a_purge_during_the_transfer() {
        for (int i = 0; i < KEYS; i++) {
            target.apply(delete(i));
        }
        SyncedRange synced = new SyncedRange(null, new Version(TERM, sequence));
        betweenChunks = this::purgeAll;

        stage(synced);
        target.finishWork();

        assertInSync();
    }

    @Test
    void a_digest_that_a_lost_row_has_made_wrong_is_recomputed_in_steps() {
        fillBoth();
        target.rows.batch(SLOT).delete(RowSpace.DATA, SLOT, key(7).bytes());

        stage(null);
        target.finishWork();

        assertInSync();
    }

    @Test
    void a_chunk_that_waits_for_its_peer_ends_earlier_instead_of_growing() {
        put(KEYS);
        try (ChunkReader reading = reader.begin(source.slot, null, null)) {
            reading.read(Integer.MAX_VALUE);
            for (int i = KEYS - 1; i >= 0; i--) {
                put(i);
            }

            TransferChunk chunk = reading.chunk();

            assertThat(chunk.keys()).hasSize(32);
            assertThat(chunk.through()).isEqualTo(key(31).bytes());
        }
    }

    @Test
    void an_abandoned_transfer_is_deleted_in_steps_before_the_next_is_staged() {
        fillBoth();
        TransferChunk first = TestChunks.read(reader, source.slot, null, null);
        target.staged.add(target.slot, TERM, first, true);
        for (int i = 0; i < 5_000; i++) {
            target.staged.add(target.slot, put(0));
        }

        target.turn(
                2_000,
                () -> assertThat(target.staged.add(target.slot, TERM, first, true))
                        .isFalse());
        while (target.installer.hasPendingWork()) {
            target.turn(2_000, target.staged::endTurn);
        }

        assertThat(target.hasRows(RowSpace.COPY)).isFalse();
    }

    @Test
    void a_slot_with_a_staged_transfer_is_reported_as_lagging() {
        LaggingSlots lagging = new LaggingSlots(new Disk("n1", "d1"), target.slots);
        View view = view(TERM, TERM, "n2", "n2");
        target.slot.markSynced(TERM, 0);
        assertThat(lagging.in(view).contains(SLOT)).isFalse();

        target.staged.begin(target.slot, TERM, null);

        assertThat(lagging.in(view).contains(SLOT)).isTrue();
    }

    @Test
    void a_scan_has_the_digest_of_its_start_whatever_changes_between_its_steps() {
        fillBoth();
        long digest = source.slot.digest();
        SplittableRandom random = new SplittableRandom(1);
        SlotScan scan = new SlotScan(source.rows, source.slot);

        for (int turn = 1; !scan.done(); turn++) {
            put(random.nextInt(2 * KEYS));
            delete(random.nextInt(2 * KEYS));
            Key key = key(random.nextInt(KEYS));
            Version version = nextVersion();
            write(
                    key,
                    Row.note(SLOT, key.bytes(), version),
                    new StoredRequestId(
                            new RequestId(turn, 1, 1), version, RequestResult.CONFLICT));
            if (turn % 10 == 0) {
                purgeAll();
                write(NO_KEY, Row.floor(SLOT, NO_KEY.bytes(), nextVersion(), turn - 3), null);
            }
            int next = random.nextInt(KEYS);
            source.turn(ROWS_PER_TURN, () -> {
                scan.read(25);
                scan.read(25);
                put(next);
            });
        }

        assertThat(scan.report().digest()).isEqualTo(digest);
    }

    @Test
    void a_scan_of_a_slot_that_moves_away_finds_no_corruption() {
        fillBoth();
        SlotScan scan = new SlotScan(source.rows, source.slot);
        scan.read(10);

        source.slot.reset();
        RowDeleter.ofContent(source.rows, SLOT).delete(100);

        assertThat(scan.readAll().matchesExpected()).isTrue();
        assertThat(scan.report().transferring()).isTrue();
    }

    @Test
    void dropping_a_slot_resumes_after_the_last_deleted_key() {
        fillBoth();
        RowDeleter deleter = RowDeleter.ofContent(source.rows, SLOT);

        source.turn(100, () -> deleter.delete(100));
        source.turn(100, () -> deleter.delete(100));

        assertThat(source.scannedAfter).containsExactly(null, key(99).bytes());
        assertThat(deleter.delete(KEYS)).isEqualTo(KEYS - 200);
        assertThat(source.hasRows(RowSpace.DATA)).isFalse();
    }

    /** The target misses deletes. Returns the keys that the source's tail names. */
    private ChangedKeys missDeletes(SyncedRange synced, boolean arePurged, MemoryAccount memory) {
        LogTail tail = new LogTail(1 << 16, memory);
        source.slots.useTail(tail);
        source.slot.markSynced(TERM, sequence);
        for (int i = 0; i < KEYS; i += 10) {
            delete(i);
        }
        if (arePurged) {
            purgeAll();
        }
        return new Differences(tail, memory)
                .since(source.slot, new CommonPosition(synced.version(), !arePurged));
    }

    @Test
    void the_tail_names_deleted_keys_whose_tombstones_are_purged() {
        SyncedRange synced = fillBoth();
        try (ChangedKeys differing =
                missDeletes(synced, true, new MemoryBudget(1 << 20).openAccount())) {
            stage(synced, differing, () -> {});
            assertThat(differing.needsAllKeys()).isFalse();
        }
        target.finishWork();
        assertInSync();
    }

    /** Collecting the keys takes eight turns, and a chunk takes four. */
    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "16, false", "15, true", "16, true", "17, true", "18, true"})
    void a_transfer_continues_with_a_scan_when_memory_runs_out(int turn, boolean arePurged) {
        SyncedRange synced = fillBoth();
        MemoryAccount memory = new MemoryBudget(1 << 20).openAccount();
        int[] turns = {0};
        try (ChangedKeys differing = missDeletes(synced, arePurged, memory)) {
            stage(synced, differing, () -> {
                if (++turns[0] == turn) {
                    memory.reservation(Purpose.SCANS).add(1 << 20);
                    IntStream.range(KEYS, KEYS + 10).forEach(this::put);
                }
            });
            assertThat(memory.used(Purpose.SCANS)).isEqualTo(1 << 20);
            assertThat(differing.needsAllKeys()).isEqualTo(arePurged);
        }
        target.finishWork();
        assertInSync();
    }
}
