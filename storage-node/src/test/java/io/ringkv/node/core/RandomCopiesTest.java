package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.SLOT;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.TombstoneIndex;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.DirtySlots;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.StoredBytes;
import io.ringkv.node.core.storage.transfer.ChunkReader;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferReader;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A slot with a random history is transferred to a replica that has a prefix of it, in chunks of random size and with
 * writes between them. If the transfer is interrupted, it may restart from a source with another history. At every
 * moment each key, with its request ids, is either in its old state or in the source's state.
 */
class RandomCopiesTest {
    private static final int CASES = 5_000;
    private static final int KEYS = 6;
    private static final long SESSIONS_BEGIN_MS = 1_000;

    /** One of the replicas. */
    private static final class Replica {
        final Rows rows = new Rows(new MemoryStore(), 1 << 20);
        final Slot slot = new Slot(SLOT, new DirtySlots(), new StoredBytes());

        void apply(ReplicatedRecord record) {
            // Both forms of the index meet during an upgrade.
            rows.inlineTombstoneKeys(record.row().sequence() % 3 > 0);
            AppliedRecord.apply(rows, slot, new Key(SLOT, record.key()), record, false);
        }

        /** The state that a client can observe: the value's version, and the original result of each request. */
        KeyState state(Key key, Set<RequestId> requests) {
            Row row = rows.find(key);
            Map<String, StoredRequestId> results = new TreeMap<>();
            RequestIds ids = new RequestIds(rows, new ClusterClock(() -> 0));
            for (RequestId request : requests) {
                StoredRequestId result = ids.find(slot, key, row, request);
                if (result != null) {
                    results.put(request.toString(), result);
                }
            }
            return new KeyState(row == null ? Version.NONE : row.version(), results);
        }

        void assertConsistent(String description) {
            assertThat(new SlotScan(rows, slot).readAll().matchesExpected())
                    .as(description)
                    .isTrue();
            assertThat(indexedTombstones()).as(description).isEqualTo(tombstones());
        }

        private Map<String, Version> tombstones() {
            Map<String, Version> found = new TreeMap<>();
            try (RowCursor data = rows.scan(RowSpace.DATA, SLOT, null)) {
                while (data.next()) {
                    Row row = Row.of(data.row());
                    if (row.isTombstone()) {
                        found.put(HexFormat.of().formatHex(data.key()), row.version());
                    }
                }
            }
            return found;
        }

        private Map<String, Version> indexedTombstones() {
            Map<String, Version> found = new TreeMap<>();
            try (RowCursor index = TombstoneIndex.after(rows, SLOT, Version.NONE)) {
                while (index.next()) {
                    found.put(
                            HexFormat.of().formatHex(TombstoneIndex.deletedKey(index)),
                            TombstoneIndex.version(index));
                }
            }
            return found;
        }
    }

    private record KeyState(Version version, Map<String, StoredRequestId> results) {
        /** Requests of sessions before the floor are refused, so their remaining ids do not matter. */
        KeyState above(long floorMs) {
            Map<String, StoredRequestId> remaining = new TreeMap<>(results);
            remaining.values().removeIf(result -> result.id().sessionCreatedMs() < floorMs);
            return new KeyState(version, remaining);
        }
    }

    private static final class TransferScenario {
        private final String name;
        private final SplittableRandom random;
        private final Replica target = new Replica();
        private final TransferWriter writer = new TransferWriter(target.rows, Rules.ALL, 1 << 16);
        private final Set<RequestId> requests = new HashSet<>();
        private final Set<RequestId> acknowledged = new HashSet<>();
        private final Map<Key, KeyState> before =
                new TreeMap<>((one, other) -> one.bytes()[0] - other.bytes()[0]);
        private Replica source = new Replica();
        private long term = 5;
        private long sequence;
        /** The range of the source that the target already has. */
        private @Nullable SyncedRange syncedRange;

        TransferScenario(long seed) {
            name = "case " + seed;
            random = new SplittableRandom(seed);
        }

        void run() {
            Replica other = new Replica();
            for (int i = random.nextInt(20); i > 0; i--) {
                ReplicatedRecord record = writeAtSource();
                target.apply(record);
                other.apply(record);
            }
            target.slot.markSynced(term, sequence);
            syncedRange = random.nextBoolean()
                    ? new SyncedRange(null, new Version(term, sequence))
                    : null;
            if (syncedRange == null) {
                addUncommittedWrites();
                term++;
            }
            boolean completed = writeThenTransfer();
            while (!completed && random.nextInt(3) == 0) {
                completed = writeThenTransfer();
            }
            if (!completed && random.nextBoolean()) {
                source = other;
                term = 7;
                syncedRange = null;
                completed = writeThenTransfer();
            }
            if (!completed) {
                becomesPrimary();
            }
        }

        /** Adds uncommitted writes that only the target has, and that no term recovery saw. */
        private void addUncommittedWrites() {
            long common = sequence;
            for (int i = random.nextInt(4); i > 0; i--) {
                target.apply(write(target));
            }
            sequence = common;
        }

        private ReplicatedRecord writeAtSource() {
            ReplicatedRecord record =
                    random.nextInt(12) == 0 ? sessionFloorRecord() : write(source);
            source.apply(record);
            return record;
        }

        private ReplicatedRecord sessionFloorRecord() {
            long floorMs = source.slot.watermarks().floorMs();
            long next = Math.max(floorMs, SESSIONS_BEGIN_MS) + random.nextInt(3);
            byte[] none = new byte[0];
            Row row = Row.floor(SLOT, none, new Version(term, ++sequence), next);
            return new ReplicatedRecord(
                    SLOT,
                    term,
                    Version.NONE,
                    false,
                    none,
                    row,
                    null,
                    ReplicatedRecord.UNKNOWN_LENGTH);
        }

        private static Key key(int number) {
            // Zero bytes exercise the escaping that keeps the rows of request ids in key order.
            return number % 2 == 0
                    ? new Key(SLOT, new byte[] {(byte) ('a' + number)})
                    : new Key(SLOT, new byte[] {(byte) ('a' + number), 0, 'z'});
        }

        /** A put or a delete, as a primary with these rows writes it. */
        private ReplicatedRecord write(Replica primary) {
            Key key = key(random.nextInt(KEYS));
            Row previous = primary.rows.find(key);
            Version version = new Version(term, ++sequence);
            RequestId id = random.nextInt(3) == 0 ? null : newId(primary);
            Row row = previous != null && previous.isPut() && random.nextInt(3) == 0
                    ? Row.tombstone(SLOT, key.bytes(), version, id)
                    : Row.put(SLOT, key.bytes(), version, id, new byte[random.nextInt(30)]);
            if (previous != null && previous.requestId() != null && random.nextInt(3) == 0) {
                acknowledged.add(previous.requestId());
            }
            StoredRequestId displaced =
                    previous == null || acknowledged.contains(previous.requestId())
                            ? null
                            : RequestIds.rowForOverwrittenOnReplica(
                                    previous, primary.slot.watermarks().floorMs());
            return new ReplicatedRecord(
                    SLOT,
                    term,
                    previous == null ? Version.NONE : previous.version(),
                    previous != null && previous.isPut(),
                    key.bytes(),
                    row,
                    displaced,
                    ReplicatedRecord.UNKNOWN_LENGTH);
        }

        private RequestId newId(Replica primary) {
            long sessionMs =
                    Math.max(SESSIONS_BEGIN_MS, primary.slot.watermarks().floorMs());
            long clientId = primary == target ? 2 : term;
            RequestId id = new RequestId(sessionMs + random.nextInt(6), clientId, sequence);
            requests.add(id);
            return id;
        }

        private boolean writeThenTransfer() {
            for (int i = random.nextInt(10); i > 0; i--) {
                writeAtSource();
            }
            for (int i = 0; i < KEYS; i++) {
                before.put(key(i), target.state(key(i), requests));
            }
            return transfer();
        }

        /** Returns true if the transfer completed. Otherwise the next transfer may resume it. */
        private boolean transfer() {
            SyncedRange synced = syncedRange;
            TransferReader reader = new TransferReader(source.rows, 1 << random.nextInt(10), 1);
            int chunksMax = random.nextInt(3) == 0 ? random.nextInt(1, 6) : Integer.MAX_VALUE;
            byte[] after = null;
            for (int chunks = 0; chunks < chunksMax; chunks++) {
                TransferChunk chunk = read(reader, after, synced);
                boolean applied =
                        writer.apply(target.slot, term, TransferChunk.decode(chunk.encode()));
                assertThat(applied).as(name + ", chunk " + chunks).isTrue();
                assertThatEachKeyIsOldOrNew();
                if (chunk.last()) {
                    assertThat(target.slot.digest()).as(name).isEqualTo(source.slot.digest());
                    target.assertConsistent(name);
                    return true;
                }
                after = chunk.through();
                if (synced == null || !synced.continuesAfter(after)) {
                    syncedRange = new SyncedRange(after, new Version(term, sequence));
                }
                for (int i = random.nextInt(3); i > 0; i--) {
                    ReplicatedRecord between = writeAtSource();
                    if (!target.slot.awaitsTransfer(between.key())) {
                        target.apply(between);
                    }
                    assertThatEachKeyIsOldOrNew();
                }
            }
            return false;
        }

        /** Reads a chunk in steps, while the source continues to write. */
        private TransferChunk read(
                TransferReader reader, byte @Nullable [] after, @Nullable SyncedRange synced) {
            try (ChunkReader reading = reader.begin(source.slot, after, synced)) {
                while (!reading.done()) {
                    reading.read(random.nextInt(1, 4));
                    if (random.nextInt(4) == 0) {
                        ReplicatedRecord between = writeAtSource();
                        if (after != null && !target.slot.awaitsTransfer(between.key())) {
                            target.apply(between);
                        }
                    }
                }
                return reading.chunk();
            }
        }

        private void assertThatEachKeyIsOldOrNew() {
            long floorMs = target.slot.watermarks().floorMs();
            before.forEach((key, old) -> assertThat(target.state(key, requests).above(floorMs))
                    .as(name + ", key " + (char) key.bytes()[0])
                    .isIn(old.above(floorMs), source.state(key, requests).above(floorMs)));
        }

        /** The source has failed, and the target becomes the primary with what it has. */
        private void becomesPrimary() {
            term = 8;
            for (int i = 0; i < 2 * KEYS; i++) {
                target.apply(write(target));
            }
            target.assertConsistent(name + ", promoted during a partial transfer");
        }
    }

    @Test
    @Tag("slow")
    void each_key_is_consistent_wherever_a_transfer_stops() {
        for (long seed = 0; seed < CASES; seed++) {
            new TransferScenario(seed).run();
        }
    }
}
