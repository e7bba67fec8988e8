package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.append.SlotChanges;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.node.core.service.transaction.wire.LockReply;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** One slot as the manager sees it during a batch: the rows that it has fetched, and the changes on top of them. */
final class LockedSlot {
    final int number;
    final SlotChanges changes = new SlotChanges();

    /** The keys to fetch next. */
    final Set<Key> wanted = new LinkedHashSet<>();

    /** The pages that the batch has used, which the next one will probably need too. */
    final Set<Key> usedPages = new LinkedHashSet<>();

    /** The primary that has been asked for the lock. */
    @Nullable
    String node;

    @Nullable
    LockReply state;

    /** Whether it is to be locked even if no row is wanted. */
    boolean wantsLock;

    boolean isUnavailable;

    /** Whether it is unavailable only because a long operation runs in it. */
    boolean isBusy;

    long pagesAllocated;

    /** The pages that are appended before the intent, and how many rows that has taken so far. */
    @Nullable
    Staging staging;

    long stagedRows;

    /** The writes of transactions that have run on guesses. They only help the next ones to guess, within one pass. */
    final Map<Key, Row> guessedRows = new LinkedHashMap<>();

    private final Map<Key, @Nullable Row> fetched = new LinkedHashMap<>();

    /** The fetched heads and pages that {@link ReadAhead} has not seen yet. */
    final List<Row> newParents = new ArrayList<>(0);

    /** Their children that it has not chosen yet. */
    final Deque<Key> knownPages = new ArrayDeque<>(0);

    LockedSlot(int number) {
        this.number = number;
    }

    boolean wantsRows() {
        return !isUnavailable && (!wanted.isEmpty() || wantsLock && state == null);
    }

    List<Key> firstWanted(int countMax) {
        return wanted.size() <= countMax
                ? new ArrayList<>(wanted)
                : wanted.stream().limit(countMax).toList();
    }

    boolean has(Key key) {
        return fetched.containsKey(key) || changes.rows().containsKey(key);
    }

    boolean hasOnlyFetchedRows() {
        return guessedRows.isEmpty() && changes.rows().isEmpty();
    }

    /** Returns null also for a key that has not been fetched. */
    @Nullable
    Row find(Key key) {
        Row row = guessedRows.get(key);
        row = row == null ? changes.rows().get(key) : row;
        return row == null ? fetched.get(key) : row;
    }

    void addFetched(Key key, @Nullable Row row) {
        fetched.put(key, row);
        wanted.remove(key);
        if (row != null && (row.hasPages() || row.isPage())) {
            newParents.add(row);
        }
    }

    /** Returns where the log of the locked slot ends, unless something other than this batch has written to it. */
    Version logEnd() {
        Version read = Objects.requireNonNull(state).position();
        return new Version(read.term(), read.sequence() + stagedRows);
    }

    /** Returns the position for the next transaction; an arbitrary one until the slot is locked. */
    SlotLogPosition position(Rules rules) {
        Version end = state == null ? Version.NONE : state.position();
        Version purged = state == null ? Version.NONE : state.purged();
        return new SlotLogPosition(number, end.term(), end.sequence(), purged, rules)
                .afterPages(pagesAllocated);
    }
}
