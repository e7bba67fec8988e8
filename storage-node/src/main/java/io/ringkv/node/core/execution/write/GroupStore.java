package io.ringkv.node.core.execution.write;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.MultiSlotStore;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.node.core.request.model.HashedKeys;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.redis.command.KeyFilter;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The keys of the consistency group, for one operation on the event loop. It needs no locks, because nothing else runs
 * before its commit. A busy slot, another database or a listing of keys stops it, and it becomes a cross-slot transaction.
 */
final class GroupStore extends MultiSlotStore {
    /** The slots besides the first. */
    interface Source {
        /** Returns an empty buffer; null if the slot is busy. */
        @Nullable
        SlotBuffer open(int slot);

        /** Returns the key's row, or a tombstone, if the operation needs no buffer for it; otherwise null. */
        @Nullable
        Row readUnbuffered(int slot, Key key, boolean hasBuffer, boolean mayChange, Rows.Need need);

        void countRead(boolean exists);
    }

    private static final class UsedSlot {
        final RowKeyStore store;

        /** The slot's part of {@link GroupStore#size}. */
        WriteSize counted = WriteSize.NONE;

        boolean isTouched;

        UsedSlot(RowKeyStore store) {
            this.store = store;
        }
    }

    private final Source source;
    private final BooleanSupplier isExhausted;
    private final long seed;
    private final Map<Integer, UsedSlot> slots = new LinkedHashMap<>(32);
    private final List<SlotBuffer> others = new ArrayList<>();
    private final List<OperationRows> allRows = new ArrayList<>();

    /** The slots that the current command has used. A script may use hundreds in all. */
    private final List<UsedSlot> touched = new ArrayList<>();

    private WriteSize size = WriteSize.NONE;
    private boolean hasUsedOtherSlots;

    private boolean commandWrites;

    // The keys that the current command names, which it mostly uses in their order
    private HashedKeys expected = HashedKeys.NONE;
    private int expectedFrom;
    private int expectedTo;
    private int nextExpected;

    private int readsToCount;
    private byte @Nullable [] countedKey;

    // A command passes the same array several times in a row, and needs its slot only once.
    private @Nullable Key lastKey;
    private int lastNumber;
    private @Nullable UsedSlot lastSlot;

    GroupStore(
            RowKeyStore first,
            Source source,
            BooleanSupplier isExhausted,
            long seed,
            boolean writes) {
        super(first);
        this.commandWrites = writes;
        this.source = source;
        this.isExhausted = isExhausted;
        this.seed = seed;
        first.stopAtOtherSlots();
        this.lastSlot = add(first);
    }

    /** Provides the hashes of the keys that the next command names. */
    void expect(HashedKeys keys, int from, int to) {
        expected = keys;
        expectedFrom = from;
        expectedTo = to;
        nextExpected = from;
    }

    /** Counts this many keys that are looked up next as hits or misses, except for one that has been counted. */
    void countReads(int count, byte @Nullable [] counted) {
        readsToCount = count;
        countedKey = counted;
    }

    /** In an operation that writes, the commands that only read need no buffers either. */
    void commandWrites(boolean writes) {
        commandWrites = writes;
    }

    /** Returns the buffers of all slots but the first. */
    List<SlotBuffer> others() {
        return others;
    }

    boolean hasUsedOtherSlots() {
        return hasUsedOtherSlots;
    }

    @Override
    public @Nullable Row find(byte[] key) {
        return find(key, Rows.Need.VALUE);
    }

    @Override
    public @Nullable Row findMetadata(byte[] key) {
        return find(key, Rows.Need.METADATA);
    }

    private @Nullable Row find(byte[] name, Rows.Need need) {
        Key key = select(name);
        Row row = source.readUnbuffered(lastNumber, key, lastSlot != null, commandWrites, need);
        if (row == null) {
            row = need == Rows.Need.METADATA ? super.findMetadata(name) : super.find(name);
        } else if (row.isTombstone()) {
            row = null;
        }
        if (readsToCount > 0 && name != countedKey) {
            countReads(readsToCount - 1, name);
            source.countRead(row != null);
        }
        return row;
    }

    private Key select(byte[] name) {
        if (lastKey != null && lastKey.bytes() == name) {
            return lastKey;
        }
        int index = nextExpected < expectedTo ? nextExpected : expectedFrom;
        if (index < expectedTo && expected.key(index).bytes() == name) {
            nextExpected = index + 1;
            lastNumber = expected.slot(index);
            lastKey = expected.key(index);
        } else {
            lastNumber = Slots.of(Slots.databaseOf(first.slot()), name);
            lastKey = new Key(lastNumber, name);
        }
        lastSlot = slots.get(lastNumber);
        hasUsedOtherSlots |= lastNumber != first.slot();
        return lastKey;
    }

    @Override
    public RowKeyStore pagesOf(byte[] name) {
        Key key = select(name);
        lastSlot = lastSlot == null ? open(lastNumber) : lastSlot;
        if (!lastSlot.isTouched) {
            lastSlot.isTouched = true;
            touched.add(lastSlot);
        }
        lastSlot.store.rows().expect(key);
        return lastSlot.store;
    }

    private UsedSlot open(int number) {
        SlotBuffer buffer = source.open(number);
        if (buffer == null) {
            first.leaveSlot();
        }
        others.add(Objects.requireNonNull(buffer));
        return add(new RowKeyStore(buffer.rows(), isExhausted, seed));
    }

    private UsedSlot add(RowKeyStore store) {
        UsedSlot slot = new UsedSlot(store);
        slots.put(store.slot(), slot);
        allRows.add(store.rows());
        return slot;
    }

    @Override
    public Collection<OperationRows> allRows() {
        return allRows;
    }

    @Override
    public WriteSize size() {
        for (UsedSlot slot : touched) {
            WriteSize current = slot.store.size();
            size = size.replace(slot.counted, current);
            slot.counted = current;
            slot.isTouched = false;
        }
        touched.clear();
        return size;
    }

    @Override
    public boolean exceedsTurn(Action action) {
        return action.isLargeForGroup();
    }

    /** The memory of a key exceeds the overhead of its record. */
    @Override
    public boolean fitsIntoMessage(WriteSize written) {
        return super.fitsIntoMessage(written)
                || written.memoryBytes() <= limits().protocol().operationBytesMax();
    }

    /** One list for all slots keeps the notifications in the order of the commands. */
    @Override
    public void addEvent(char eventClass, String event, byte[] key) {
        first.addEvent(eventClass, event, key);
    }

    @Override
    public int slot() {
        return first.slot();
    }

    // The first slot stops the operation at each of the following.

    @Override
    public @Nullable OperationStore inDatabase(int database) {
        return first.inDatabase(database);
    }

    @Override
    public void forEachPossibleKey(KeyFilter filter, byte[] from, Predicate<byte[]> action)
            throws RespException {
        first.forEachPossibleKey(filter, from, action);
    }

    @Override
    public long keyCount() throws RespException {
        return first.keyCount();
    }

    @Override
    public byte @Nullable [] randomStoredKey() {
        return first.randomStoredKey();
    }

    @Override
    public boolean tryFlush(boolean allDatabases) {
        first.leaveSlot();
        return false;
    }
}
