package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.node.core.execution.script.ExecutionBudget;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.tree.CachedPage;
import io.ringkv.redis.tree.Page;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run of a transaction: what it has read and written in each slot. Its subclasses get the missing rows. */
abstract class TransactionRun implements ExecutionBudget {
    final Transaction transaction;
    final LockedSlots slots;
    final OperationLimits limits;
    final Map<LockedSlot, RowKeyStore> stores = new LinkedHashMap<>();
    final List<OperationRows> allRows = new ArrayList<>();

    /** The slots whose stored keys the run deletes. */
    final Set<LockedSlot> flushed = new LinkedHashSet<>(0);

    final ListedDatabases listed = new ListedDatabases(this);

    /** The messages and notifications of all slots, in the order of the commands. */
    final List<Message> messages = new ArrayList<>(0);

    /** Whether the run has taken a row that it lacks as absent. Its result is then worthless (rule X7). */
    boolean hasGuessed;

    /** The stores that the current command has used, with their sizes before it. */
    private final Map<RowKeyStore, WriteSize> touched = new LinkedHashMap<>();

    private final BitSet flushedDatabases = new BitSet(0);
    private WriteSize size = WriteSize.NONE;
    private final Rules rules;
    private final Audience audience;
    private final long nowMs;

    /** @param nowMs the time at which the transaction takes effect (rule G6) */
    TransactionRun(
            Transaction transaction,
            LockedSlots slots,
            OperationLimits limits,
            Rules rules,
            Audience audience,
            long nowMs) {
        this.transaction = transaction;
        this.slots = slots;
        this.limits = limits;
        this.rules = rules;
        this.audience = audience;
        this.nowMs = nowMs;
    }

    /** Locks the slot and fetches a wanted row, if this run can. It may throw {@link StoppedException}. */
    abstract void fetch(LockedSlot slot, Key key);

    /** May fetch the first of these pages together, if this node is their primary. */
    void fetchIfLocal(LockedSlot slot, List<Key> pages) {}

    /** Fetches all wanted rows and locks, or throws {@link StoppedException}. */
    abstract void fetchAll();

    /** Returns the reply of all primaries to {@code SCAN} or {@code COUNT}, or throws {@link StoppedException}. */
    abstract Reply scan(ScanRequest request);

    /** Accounts for a row that was read. It may throw {@link StoppedException}. */
    abstract void onRead(int bytes);

    /** Returns the error for a run that was stopped at a limit which no later run could pass; otherwise null. */
    abstract @Nullable Reply limitError();

    /** @param key the key that is about to be used, which is fetched together with the lock */
    RowKeyStore storeOf(int number, byte[] key) {
        LockedSlot slot = slots.get(number);
        RowKeyStore store = stores.get(slot);
        if (store == null) {
            if (slot.state == null) {
                restartIfFlushed(number);
                fetchOrGuess(slot, new Key(number, key));
            }
            store = newStore(slot, rowsOf(slot));
            stores.put(slot, store);
            allRows.add(store.rows());
        }
        touched.computeIfAbsent(store, RowKeyStore::size);
        return store;
    }

    /**
     * Throws {@link StoppedException} if a slot could not be locked.
     *
     * @param withKeys the slots of these databases that have stored keys
     */
    void flush(IntPredicate databases, List<LockedSlot> withKeys) {
        IntStream.range(0, Slots.DATABASES).filter(databases).forEach(flushedDatabases::set);
        flushed.addAll(withKeys);
        if (withKeys.stream().anyMatch(slot -> slot.isUnavailable)) {
            throw new StoppedException();
        }
        stores.forEach((slot, store) -> {
            if (databases.test(Slots.databaseOf(slot.number))) {
                touched.computeIfAbsent(store, RowKeyStore::size);
                store.rows().deleteKnownKeys();
            }
        });
    }

    /** Makes the next run lock all slots of the databases that it lists or flushes. */
    StoppedException restartWithAllLocks() {
        transaction.locksAllSlots = true;
        hasGuessed = true;
        return new StoppedException();
    }

    /** A slot that was empty at the flush, and so was not locked, may have keys by now. */
    private void restartIfFlushed(int slot) {
        if (hasFlushed(Slots.databaseOf(slot)) && !transaction.locksAllSlots) {
            throw restartWithAllLocks();
        }
    }

    boolean hasFlushed(int database) {
        return flushedDatabases.get(database);
    }

    /** Returns the slots that the run's result depends on. */
    Collection<LockedSlot> usedSlots() {
        return flushed.isEmpty() && listed.lockedSlots().isEmpty()
                ? stores.keySet()
                : Stream.of(stores.keySet(), flushed, listed.lockedSlots())
                        .flatMap(Set::stream)
                        .distinct()
                        .toList();
    }

    /** A script may use thousands of slots, so each of its commands only updates the sum. */
    WriteSize size() {
        for (Iterator<Map.Entry<RowKeyStore, WriteSize>> all =
                        touched.entrySet().iterator();
                all.hasNext();
                all.remove()) {
            Map.Entry<RowKeyStore, WriteSize> before = all.next();
            size = size.replace(before.getValue(), before.getKey().size());
        }
        return size;
    }

    private RowKeyStore newStore(LockedSlot slot, NewestRows source) {
        OperationRows rows =
                new OperationRows(source, slot.position(rules), nowMs, limits, audience);
        rows.messages().copyTo(messages);
        if (limits.inBackground() && transaction.overwritesPages) {
            rows.allowOverwriting();
        }
        return new RowKeyStore(rows, this::isExhausted, transaction.seed);
    }

    private NewestRows rowsOf(LockedSlot slot) {
        return new NewestRows() {
            @Override
            public @Nullable Row find(Key key) {
                return TransactionRun.this.find(slot, key);
            }

            @Override
            public List<Row> findFirst(List<Key> pages) {
                fetchIfLocal(slot, pages);
                return NewestRows.super.findFirst(pages);
            }

            /** The lock keeps a fetched page current for as long as the batch has it. */
            @Override
            public @Nullable Page readPage(Key key) {
                Row row = find(key);
                return row != null && row.isPage() && readsCache()
                        ? row.decoded(CachedPage.class, CachedPage::new).copy()
                        : Page.of(row);
            }

            @Override
            public boolean readsCache() {
                return slot.hasOnlyFetchedRows();
            }
        };
    }

    private @Nullable Row find(LockedSlot slot, Key key) {
        if (!slot.has(key) && !slot.guessedRows.containsKey(key)) {
            fetchOrGuess(slot, key);
        }
        Row row = slots.read(slot, key);
        onRead(row == null ? 0 : row.length());
        if (slots.exceedsLimits()) {
            throw new StoppedException();
        }
        return row != null && row.holdsKey() && flushed.contains(slot)
                ? row.asFlushed(slot.number, key.bytes())
                : row;
    }

    private void fetchOrGuess(LockedSlot slot, Key key) {
        slots.want(slot, key);
        if (!slot.isUnavailable) {
            fetch(slot, key);
        }
        hasGuessed |= !slot.has(key);
    }

    /** A refused transaction still deletes the expired values that it has seen (rule G6). Reading them does that. */
    void discardAllButExpiries() {
        flushed.clear();
        messages.clear();
        stores.replaceAll((slot, store) -> {
            RowKeyStore fresh = newStore(slot, slot::find);
            store.rows().expired().keySet().forEach(key -> fresh.find(key.bytes()));
            return fresh;
        });
    }
}
