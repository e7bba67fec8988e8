package io.ringkv.node.core.transaction;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.multikey.Audience;
import io.ringkv.node.core.multikey.OperationLimits;
import io.ringkv.node.core.multikey.OperationRows;
import io.ringkv.node.core.multikey.OperationStore;
import io.ringkv.node.core.multikey.RowKeyStore;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.script.TimeSliceBudget;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredValue;
import io.ringkv.redis.command.KeyStore;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The keys of all slots, as one transaction sees them on the manager. A row that has not been fetched counts as absent.
 * That is a guess, which makes the run worthless, but lets one run find many of the rows that it needs.
 */
final class CrossSlotStore implements OperationStore {
    /** The state of one run, which the stores of all databases share. */
    static final class Run {
        final Map<LockedSlot, RowKeyStore> stores = new LinkedHashMap<>();
        private final List<OperationRows> allRows = new ArrayList<>();
        private final LockedSlots slots;
        private final Evaluation.Settings settings;
        private final OperationLimits limits;
        private final Audience audience;
        private final BooleanSupplier isCancelled;
        private final long seed;

        /** A guess may show a script a state that cannot occur, and in which it never ends. */
        private final TimeSliceBudget guessBudget = new TimeSliceBudget();

        private boolean hasGuessed;

        /** @param followsGuess whether an earlier transaction of this pass has guessed */
        Run(
                LockedSlots slots,
                Evaluation.Settings settings,
                OperationLimits limits,
                Audience audience,
                BooleanSupplier isCancelled,
                long seed,
                boolean followsGuess) {
            this.slots = slots;
            this.settings = settings;
            this.limits = limits;
            this.audience = audience;
            this.isCancelled = isCancelled;
            this.seed = seed;
            this.hasGuessed = followsGuess;
        }

        boolean hasGuessed() {
            return hasGuessed;
        }

        boolean mustStop() {
            return hasGuessed && guessBudget.isExhausted() || isCancelled.getAsBoolean();
        }

        RowKeyStore of(int number) {
            LockedSlot slot = slots.get(number);
            RowKeyStore store = stores.get(slot);
            if (store == null) {
                hasGuessed |= slot.state == null;
                OperationRows rows = new OperationRows(
                        key -> find(slot, key),
                        slot.position(settings.rules()),
                        settings.nowMs(),
                        limits,
                        audience);
                store = new RowKeyStore(rows, this::mustStop, seed);
                stores.put(slot, store);
                allRows.add(rows);
            }
            return store;
        }

        private @Nullable Row find(LockedSlot slot, Key key) {
            if (PageKeys.isReserved(key.bytes())) {
                slot.usedPages.add(key);
            }
            if (!slot.has(key) && !slot.guessedRows.containsKey(key)) {
                hasGuessed = true;
                slots.want(slot, key);
            }
            return slot.find(key);
        }
    }

    private final Run run;
    private final int database;

    /** Takes the messages, and whatever belongs to no key. */
    private final RowKeyStore first;

    CrossSlotStore(Run run, int database, int firstSlot) {
        this.run = run;
        this.database = database;
        this.first = run.of(firstSlot);
    }

    @Override
    public RowKeyStore pagesOf(byte[] key) {
        return run.of(Slots.of(database, key));
    }

    @Override
    public OperationRows rowsOf(byte[] key) {
        return pagesOf(key).rows();
    }

    @Override
    public Collection<OperationRows> allRows() {
        return run.allRows;
    }

    @Override
    public OperationLimits limits() {
        return first.limits();
    }

    @Override
    public int slot() {
        return database == 0 ? 0 : Slots.ofDatabase(database);
    }

    @Override
    public boolean reaches(byte[] key) {
        return true;
    }

    @Override
    public KeyStore inDatabase(int other) {
        return new CrossSlotStore(run, other, first.slot());
    }

    @Override
    public long nowMs() {
        return first.nowMs();
    }

    @Override
    public int valueBytesMax() {
        return first.valueBytesMax();
    }

    @Override
    public RandomGenerator random() {
        return first.random();
    }

    @Override
    public @Nullable Row find(byte[] key) {
        return pagesOf(key).find(key);
    }

    @Override
    public void forEachPossibleKey(byte[] prefix, Consumer<byte[]> action) throws RespException {
        throw new RespException(
                "ERR KEYS and SCAN cannot be used in a script that reaches another database");
    }

    @Override
    public void put(byte[] key, StoredValue value, long expiryMs) {
        pagesOf(key).put(key, value, expiryMs);
    }

    @Override
    public void update(byte[] key, StoredValue value, long expiryMs) {
        pagesOf(key).update(key, value, expiryMs);
    }

    @Override
    public void delete(byte[] key, boolean freesPages) {
        pagesOf(key).delete(key, freesPages);
    }

    @Override
    public boolean publishesEvents() {
        return first.publishesEvents();
    }

    @Override
    public void addEvent(char eventClass, String event, byte[] key) {
        pagesOf(key).addEvent(eventClass, event, key);
    }

    @Override
    public long publish(Message message) throws RespException {
        return first.publish(message);
    }

    // The pages of a key are those of pagesOf. These methods serve temporary collections.

    @Override
    public byte @Nullable [] read(PageId id) {
        return first.read(id);
    }

    @Override
    public int pageBytes() {
        return first.pageBytes();
    }

    @Override
    public PageId allocate() {
        return first.allocate();
    }

    @Override
    public boolean mayOverwrite(PageId id) {
        return first.mayOverwrite(id);
    }

    @Override
    public void write(PageId id, byte[] content) {
        first.write(id, content);
    }

    @Override
    public void free(PageId id) {
        first.free(id);
    }

    @Override
    public void freeSubtree(PageId id) {
        first.freeSubtree(id);
    }

    @Override
    public void spend(long steps) {
        first.spend(steps);
    }

    @Override
    public void requireMemory(long bytes) {
        first.requireMemory(bytes);
    }
}
