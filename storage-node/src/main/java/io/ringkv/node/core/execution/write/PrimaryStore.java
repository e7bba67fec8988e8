package io.ringkv.node.core.execution.write;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.MultiSlotStore;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.command.KeyFilter;
import io.ringkv.redis.command.KeyUsage;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys that an evaluation on the event loop can use: those of one slot, or of the whole consistency group (rule O1). It needs no
 * locks, because nothing else runs before its commit. A busy slot, another database or a listing of keys stops it, and its operation
 * becomes a cross-slot transaction.
 */
final class PrimaryStore extends MultiSlotStore {
    private static final Key[] NO_KEYS = {};

    private final PrimaryRows source;
    private Operation firstOperation;
    private boolean spansGroup;

    // Most reads need no buffer, and most writes only one.
    private @Nullable SlotBuffer firstBuffer;
    private final OtherBuffers others = new OtherBuffers();

    // The current operation
    private Key[] named = NO_KEYS;
    private boolean operationWrites;
    private boolean operationTouches;
    private boolean hasUsedOtherSlots;

    // The current command, which mostly uses its part of the named keys in their order
    private int namedFrom;
    private int namedTo;
    private int nextNamed;
    private boolean commandWrites;
    private boolean commandTouches;
    private int readsToCount;

    // A command passes the same array several times in a row, and needs its slot only once.
    private @Nullable Key lastKey;
    private @Nullable SlotBuffer lastBuffer;
    private boolean isLastKeyCounted;

    PrimaryStore(PrimaryRows source, Operation first, boolean inGroup) {
        this.source = source;
        restart(first, inGroup);
    }

    void restart(Operation first, boolean inGroup) {
        firstOperation = first;
        spansGroup = inGroup;
        others.clear();
        lastKey = null;
        lastBuffer = null;
        firstBuffer = first.isWrite() ? openFirst() : null;
    }

    private SlotBuffer openFirst() {
        SlotBuffer buffer = new SlotBuffer(source.firstRole(), source.newBuffer());
        buffer.pages = new RowKeyStore(buffer.rows, source.steps, firstOperation.seed());
        if (!firstOperation.followsRedirection()) {
            buffer.pages.stopAtOtherSlots();
        }
        return buffer;
    }

    void beginOperation(Operation operation) {
        named = operation.keys();
        namedTo = 0;
        operationWrites = operation.isWrite();
        operationTouches = operation.request().origin().touchesKeys();
        hasUsedOtherSlots = false;
        readsToCount = 0;
        touchKeys(false);
    }

    @Override
    public void beginCommand(int keyCount, boolean writes) {
        namedFrom = namedTo;
        nextNamed = namedFrom;
        namedTo = Math.min(named.length, namedFrom + keyCount);
        commandWrites = writes;
        readsToCount = writes ? 0 : keyCount;
        touchKeys(true);
    }

    @Override
    public void touchKeys(boolean touches) {
        commandTouches = touches && operationTouches;
        lastKey = null;
    }

    /** Whether nothing has been written, and all that has been read is committed and unexpired. */
    boolean isUnbuffered() {
        return firstBuffer == null;
    }

    SlotBuffer firstBuffer() {
        firstBuffer = firstBuffer == null ? openFirst() : firstBuffer;
        return firstBuffer;
    }

    @Override
    protected RowKeyStore first() {
        return Objects.requireNonNull(firstBuffer().pages);
    }

    /** Returns the buffers of all slots but the first. */
    List<SlotBuffer> others() {
        return others.all();
    }

    boolean hasBuffer(int slot) {
        return bufferOf(slot) != null;
    }

    /** Whether the current operation has used a slot besides that of its first key. */
    boolean hasUsedOtherSlots() {
        return hasUsedOtherSlots;
    }

    /** Whether an operation was stopped because it needs a slot that it cannot use here. */
    boolean hasLeftSlot() {
        return !isUnbuffered() && first().hasLeftSlot();
    }

    @Override
    public @Nullable Row find(byte[] key) {
        return find(key, true);
    }

    @Override
    public @Nullable Row findMetadata(byte[] key) {
        return find(key, false);
    }

    private @Nullable Row find(byte[] name, boolean needsValue) {
        Key key = select(name);
        // A command that may write its only key mostly does.
        boolean mayBeWritten =
                operationWrites && lastBuffer != null || commandWrites && namedTo - namedFrom == 1;
        Row row = mayBeWritten || PageKeys.isReserved(name)
                ? null
                : source.readUnbuffered(key, needsValue, commandWrites);
        if (row == null) {
            row = needsValue ? super.find(name) : super.findMetadata(name);
        } else if (row.isTombstone()) {
            row = null;
        }
        if (readsToCount > 0 && !isLastKeyCounted) {
            readsToCount--;
            isLastKeyCounted = true;
            source.countRead(row != null);
        }
        return row;
    }

    private Key select(byte[] name) {
        if (lastKey != null && lastKey.bytes() == name) {
            return lastKey;
        }
        int index = nextNamed < namedTo ? nextNamed : namedFrom;
        Key key;
        if (index < namedTo && named[index].bytes() == name) {
            nextNamed = index + 1;
            key = named[index];
        } else {
            key = new Key(spansGroup ? Slots.of(0, name) : slot(), name);
        }
        if (commandTouches) {
            source.recordAccess(key);
        }
        hasUsedOtherSlots |= named.length > 0 && key.slot() != named[0].slot();
        isLastKeyCounted = false;
        lastBuffer = bufferOf(key.slot());
        lastKey = key;
        return key;
    }

    private @Nullable SlotBuffer bufferOf(int slot) {
        return slot == slot() ? firstBuffer : others.of(slot);
    }

    private SlotBuffer bufferOf(byte[] name) {
        Key key = select(name);
        SlotBuffer buffer = lastBuffer == null ? open(key.slot()) : lastBuffer;
        lastBuffer = buffer;
        if (buffer != firstBuffer) {
            others.touch(buffer);
        }
        buffer.rows.expect(key);
        return buffer;
    }

    private SlotBuffer open(int slot) {
        if (slot == slot()) {
            return firstBuffer();
        }
        PrimaryRole role = source.roleUnlessBusy(slot);
        if (role == null) {
            throw first().stopForOtherSlot();
        }
        return others.open(role, firstBuffer().rows);
    }

    @Override
    public OperationRows rowsOf(byte[] key) {
        return bufferOf(key).rows;
    }

    @Override
    public RowKeyStore pagesOf(byte[] key) {
        SlotBuffer buffer = bufferOf(key);
        buffer.pages = buffer.pages == null ? first().on(buffer.rows) : buffer.pages;
        return buffer.pages;
    }

    @Override
    public KeyUsage usageOf(byte[] key) {
        return source.usageOf(select(key));
    }

    @Override
    public Collection<OperationRows> allRows() {
        return buffers().map(buffer -> buffer.rows).toList();
    }

    Stream<SlotBuffer> buffers() {
        return Stream.concat(Stream.of(firstBuffer()), others().stream());
    }

    @Override
    public WriteSize size() {
        WriteSize ofFirst = firstBuffer == null ? WriteSize.NONE : firstBuffer.rows.size();
        return others.all().isEmpty() ? ofFirst : others.size().replace(WriteSize.NONE, ofFirst);
    }

    @Override
    public OperationLimits limits() {
        return source.limits;
    }

    @Override
    public long nowMs() {
        return source.nowMs();
    }

    @Override
    public void spend(long steps) {
        source.steps.spend(steps);
    }

    @Override
    public boolean exceedsTurn(Action action) {
        return spansGroup ? action.isLargeForGroup() : action.isLarge();
    }

    /** The memory of a key exceeds the overhead of its record. */
    @Override
    public boolean fitsIntoMessage(WriteSize written) {
        return super.fitsIntoMessage(written)
                || spansGroup && written.memoryBytes() <= limits().protocol().operationBytesMax();
    }

    /** One list for all slots keeps the notifications in the order of the commands. */
    @Override
    public void addEvent(char eventClass, String event, byte[] key) {
        first().addEvent(eventClass, event, key);
    }

    @Override
    public int slot() {
        return source.firstRole().slotNumber();
    }

    // The first slot decides whether each of the following stops the operation.

    @Override
    public boolean reaches(byte[] key) {
        return spansGroup || first().reaches(key);
    }

    @Override
    public @Nullable OperationStore inDatabase(int database) {
        return first().inDatabase(database);
    }

    @Override
    public void forEachPossibleKey(KeyFilter filter, byte[] from, Predicate<byte[]> action)
            throws RespException {
        first().forEachPossibleKey(filter, from, action);
    }

    @Override
    public long keyCount() throws RespException {
        return first().keyCount();
    }

    @Override
    public byte @Nullable [] randomStoredKey() {
        return first().randomStoredKey();
    }

    @Override
    public boolean tryFlush(boolean allDatabases) {
        if (spansGroup) {
            first().leaveSlot();
        }
        return first().tryFlush(allDatabases);
    }
}
