package io.ringkv.node.core.transaction;

import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.multikey.SlotLogPosition;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.write.SlotChanges;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** One slot as the manager sees it during a batch: the rows that it has fetched, and the changes on top of them. */
final class LockedSlot {
    /** Until a slot has missed pages in this many passes, only the missing ones are fetched. */
    private static final int PASSES_BEFORE_READ_AHEAD = 4;

    private static final int READ_AHEAD_DOUBLINGS_MAX = 12;

    final int number;
    final SlotChanges changes = new SlotChanges();

    /** The keys to fetch before the next pass. */
    final Set<Key> wanted = new LinkedHashSet<>();

    /** The pages that the batch has used, which the next one will probably need too. */
    final Set<Key> usedPages = new LinkedHashSet<>();

    /** The primary that has been asked for the lock. */
    @Nullable
    String node;

    @Nullable
    LockReply state;

    boolean isUnavailable;
    long pagesAllocated;

    /** The writes of transactions that have run on guesses. They only help the next ones to guess, within one pass. */
    final Map<Key, Row> guessedRows = new LinkedHashMap<>();

    private final Map<Key, @Nullable Row> fetched = new LinkedHashMap<>();

    /** The fetched heads and pages whose children have not been requested, the newest first. */
    private final Deque<Row> parents = new ArrayDeque<>(0);

    private int passesWithMissingPages;

    LockedSlot(int number) {
        this.number = number;
    }

    boolean has(Key key) {
        return fetched.containsKey(key) || changes.rows().containsKey(key);
    }

    /** Returns null also for a key that has not been fetched. */
    @Nullable
    Row find(Key key) {
        Row row = guessedRows.get(key);
        row = row == null ? changes.rows().get(key) : row;
        return row == null ? fetched.get(key) : row;
    }

    void addFetched(Key key, byte[] stored) {
        Row row = stored.length == 0 ? null : Row.of(stored);
        fetched.put(key, row);
        wanted.remove(key);
        if (row != null && (row.hasPages() || row.isPage())) {
            parents.push(row);
        }
    }

    /** A pass finds only one missing page of a collection. For a long range, twice as many are fetched each time. */
    void readAhead() {
        if (wanted.stream().noneMatch(key -> PageKeys.isReserved(key.bytes()))
                || ++passesWithMissingPages <= PASSES_BEFORE_READ_AHEAD) {
            return;
        }
        int count = 1 << Math.min(READ_AHEAD_DOUBLINGS_MAX, passesWithMissingPages);
        while (wanted.size() < count && !parents.isEmpty()) {
            Row parent = parents.pop();
            for (PageId child : parent.isPage()
                    ? Page.childrenOf(parent.value())
                    : Head.childrenOf(parent.value())) {
                want(new Key(number, child.rowKey(number)));
            }
        }
    }

    void want(Key key) {
        if (!has(key)) {
            wanted.add(key);
        }
    }

    /** Returns the position for the next transaction; an arbitrary one until the slot is locked. */
    SlotLogPosition position(Rules rules) {
        Version end = state == null ? Version.NONE : state.position();
        Version purged = state == null ? Version.NONE : state.purged();
        return new SlotLogPosition(number, end.term(), end.sequence(), purged, rules)
                .afterPages(pagesAllocated);
    }
}
