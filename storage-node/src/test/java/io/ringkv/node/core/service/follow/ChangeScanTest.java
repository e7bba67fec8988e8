package io.ringkv.node.core.service.follow;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.cluster.peer.MessageLimit;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.buffer.WholeStrings;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.forward.FrameReceiver;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.Traces;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.DirtySlots;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.slot.StoredBytes;
import io.ringkv.node.core.storage.slot.WatermarkCleanup;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.redis.request.PermissionCache;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Scanning a slot for changes in steps, while the slot changes between them. */
class ChangeScanTest {
    private static final int SLOT = 7;

    private final Rows rows = new Rows(new MemoryStore(), 1 << 20);
    private final Slot slot = new Slot(SLOT, new DirtySlots(), new StoredBytes());
    private final List<Disk> voters = TestViews.voters("n1");
    private final PrimaryRole role = new PrimaryRole(
            new RoleTable(),
            slot,
            new Assignment(6, "n1", 1, voters, List.of(), false, List.of()),
            voters.get(0),
            new OperationReplies(
                    new ScriptedNetwork(),
                    new FrameReceiver(new ScriptedNetwork(), new PermissionCache()),
                    new Traces(what -> {}),
                    new MemoryBudget(1 << 20).openAccount(),
                    () -> MessageLimit.NONE),
            Rules.ALL,
            busy -> {});

    private static Version version(long sequence) {
        return new Version(5, sequence);
    }

    private void apply(String name, Row row, Version previous) {
        Key key = new Key(SLOT, name.getBytes(US_ASCII));
        ReplicatedRecord record = new ReplicatedRecord(
                SLOT,
                5,
                previous,
                !previous.isNone(),
                key.bytes(),
                row,
                null,
                ReplicatedRecord.UNKNOWN_LENGTH);
        AppliedRecord.apply(rows, slot, key, record, true);
    }

    private void put(String name, long sequence) {
        byte[] value = {1};
        apply(
                name,
                Row.put(SLOT, name.getBytes(US_ASCII), version(sequence), null, Row.NEVER, value),
                Version.NONE);
    }

    private static List<String> words(SlotChangeBatch changes) {
        List<String> words = new ArrayList<>();
        changes.items().forEach(item -> words.add(item.word(0) + " " + item.word(1)));
        return words;
    }

    @Test
    void tombstones_that_are_purged_before_they_were_read_are_a_gap() {
        put("a", 1);
        put("b", 2);
        put("c", 3);
        apply("c", Row.tombstone(SLOT, "c".getBytes(US_ASCII), version(4), null), version(3));
        ChangeScan scan = new ChangeScan(
                new WholeStrings(rows, Integer.MAX_VALUE),
                role,
                new Scope(0, new byte[0]),
                version(1));
        assertThat(words(scan.read(2))).containsExactly("CHANGED b");
        WatermarkCleanup.raise(rows, slot, SlotWatermarks.NONE.withPurged(version(4)));
        SlotChangeBatch rest = scan.read(10);
        assertThat(rest.isAfterGap()).isTrue();
        assertThat(words(rest)).containsExactly("CHANGED a", "CHANGED b");
    }
}
