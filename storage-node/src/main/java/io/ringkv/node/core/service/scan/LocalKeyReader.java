package io.ringkv.node.core.service.scan;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.buffer.WholeStrings;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.ScanCursor;
import io.ringkv.node.core.storage.slot.SlotCounts;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.RowCursor;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads the keys of this primary's slots, a bounded number at a time. Keys come from the store's ordered key list. A
 * row is read only for its value or type, or if a value of its slot may have expired or been flushed. Like any
 * other read, it deletes the expired keys that it finds (rule D3).
 */
final class LocalKeyReader {
    /** Reading this many rows takes about a millisecond. */
    static final int ROWS_MAX = 250;

    /** So does examining this many keys. */
    private static final int KEYS_MAX = 4_000;

    /** The reply field with the key at which an unfinished search for a numeric cursor has stopped. */
    static final String LAST_SCANNED_FIELD = "looked";

    /** Matching a pattern can take a million steps for one key, which is a few milliseconds. */
    private static final int PATTERN_STEPS_MAX = 1_000_000;

    private static final int BYTES_MAX = 1 << 20;
    private static final int BYTES_PER_KEY = 128;

    private final RoleTable roles;
    private final Rows rows;
    private final WholeStrings strings;
    private final WritePath writes;
    private final ClusterClock clock;

    LocalKeyReader(NodeConfig config, LocalSlots storage, WritePath writes, ClusterClock clock) {
        this.roles = storage.roles();
        this.rows = storage.rows();
        this.strings = new WholeStrings(rows, config.bounds().limits().valueBytesMax());
        this.writes = writes;
        this.clock = clock;
    }

    private record Found(PrimaryRole role, byte[] key, boolean needsRow) {}

    /** Returns the size from which a part takes no more keys. A scan thus reserves little memory, and long keys take more rounds. */
    static long keyBytesMax(long limit) {
        return limit * BYTES_PER_KEY;
    }

    /** @param limit the most keys to return */
    PartialScan read(long now, KeyQuery query, long limit, DeferredExpiries deferred) {
        List<Found> found = new ArrayList<>();
        long nowMs = clock.millis(now);
        byte[] through = collect(query, limit, nowMs, found);
        List<ListedKey> keys = new ArrayList<>(found.size());
        long bytes = 0;
        long bytesRead = 0;
        long deleted = 0;
        for (int i = 0; i < found.size(); i++) {
            if (Math.max(bytes, bytesRead) >= BYTES_MAX) {
                return new PartialScan(keys, found.get(i - 1).key, deleted);
            }
            Found candidate = found.get(i);
            ListedKey listed = ListedKey.of(candidate.key);
            if (candidate.needsRow) {
                int slot = candidate.role.slotNumber();
                Key key = new Key(slot, candidate.key);
                Row row = query.values() ? rows.peek(key) : rows.peekWithoutValue(key);
                if (row == null || !row.holdsKey()) {
                    continue;
                }
                bytesRead += row.bytes().length;
                if (row.isFlushed() || query.type() != null && query.type() != row.type()) {
                    continue;
                }
                boolean live = !row.hasExpiredAt(nowMs);
                if (query.deletes()) {
                    writes.internal.delete(candidate.role, key, row);
                    deleted += live ? 1 : 0;
                } else if (!live && writes.isLocked(candidate.role)) {
                    deferred.add(now, slot, candidate.key);
                } else if (!live) {
                    writes.internal.expire(candidate.role, key, row, nowMs);
                }
                if (query.deletes() || !live) {
                    continue;
                }
                listed = query.values()
                        ? row.listed(candidate.key, strings.read(slot, row))
                        : listed;
            }
            keys.add(listed);
            bytes += listed.bytes();
        }
        return new PartialScan(keys, through, deleted);
    }

    /**
     * Searches for the key that a numeric cursor stands for, including recently deleted keys.
     *
     * @param after where an earlier search has stopped; null for the first search
     */
    Reply find(long number, int slot, byte @Nullable [] after) {
        try (RowCursor cursor = new KeyRows(rows, slot, after)) {
            for (int steps = 1; cursor.next(); steps++) {
                if (ScanCursor.standsFor(number, slot, cursor.key())) {
                    return new PartialScan(List.of(), cursor.key(), 0).toReply();
                }
                if (steps == KEYS_MAX) {
                    return Reply.ok().with(LAST_SCANNED_FIELD, KeyText.of(cursor.key()));
                }
            }
        }
        return new PartialScan(List.of(), null, 0).toReply();
    }

    /** Collects the matching keys. Returns the last key examined; null if all were examined. */
    private byte @Nullable [] collect(KeyQuery query, long limit, long nowMs, List<Found> found) {
        if (query.range().isEmpty()) {
            return null;
        }
        long bytes = 0;
        long bytesLeft = query.deletes() || query.values() ? BYTES_MAX : keyBytesMax(limit);
        int rowsLeft = ROWS_MAX;
        long before = query.patternSteps();
        byte[] begin = query.range().begin(query.backwards());
        try (KeyCursor listed = writes.keyLists.open(query.database(), begin, query.backwards())) {
            for (int steps = 1; listed.next(); steps++) {
                byte[] key = listed.key();
                if (!query.range().contains(key)) {
                    return null;
                }
                PrimaryRole role =
                        query.matches(listed.slot(), key) ? roles.of(listed.slot()) : null;
                if (role != null && role.slot().counts().keys() > 0) {
                    boolean needsRow = query.needsRows() || mayHaveExpiredKeys(role, nowMs);
                    found.add(new Found(role, key, needsRow));
                    rowsLeft -= needsRow ? 1 : 0;
                    bytesLeft -= key.length;
                }
                bytes += key.length;
                if (steps == KEYS_MAX
                        || bytes >= BYTES_MAX
                        || bytesLeft <= 0
                        || rowsLeft == 0
                        || found.size() >= limit
                        || query.patternSteps() - before > PATTERN_STEPS_MAX) {
                    return key;
                }
            }
        }
        return null;
    }

    private static boolean mayHaveExpiredKeys(PrimaryRole role, long nowMs) {
        SlotCounts counts = role.slot().counts();
        return counts.firstExpiryMs() <= nowMs || counts.flushedKeys() > 0;
    }
}
