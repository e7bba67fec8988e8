package io.ringkv.node.core.execution.buffer;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.command.KeyFilter;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.PageStore;
import io.ringkv.redis.wire.RespException;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Shows the rows of one operation to Redis commands, and stops a command that exceeds the operation's budget. */
public final class RowKeyStore implements OperationStore, PageStore {

    private static final int BYTES_PER_STEP = 1_024;
    private static final int COMPARED_BYTES_PER_STEP = 64;

    private final OperationRows rows;
    private final OperationLimits limits;
    private final Steps steps;
    private final long seed;
    private @Nullable RandomGenerator random;

    private boolean isOutOfMemory;
    private boolean mayLeaveSlot;
    private boolean hasLeftSlot;

    /** @param isExhausted whether the operation has to stop */
    public RowKeyStore(OperationRows rows, BooleanSupplier isExhausted, long seed) {
        this(rows, new Steps(isExhausted), seed);
    }

    public RowKeyStore(OperationRows rows, Steps steps, long seed) {
        this.rows = rows;
        this.limits = rows.limits();
        this.steps = steps;
        this.seed = seed;
    }

    /** Returns the store for another slot of the same operation. */
    public RowKeyStore on(OperationRows other) {
        return new RowKeyStore(other, steps, seed);
    }

    /** From now on, a key of another slot stops the operation, instead of failing its command. */
    public void stopAtOtherSlots() {
        mayLeaveSlot = true;
    }

    /** Whether the operation was stopped because it needs another slot. */
    public boolean hasLeftSlot() {
        return hasLeftSlot;
    }

    @Override
    public boolean reaches(byte[] key) {
        boolean isInSlot = Slots.has(slot(), key);
        if (!isInSlot) {
            leaveSlot();
        }
        return isInSlot;
    }

    @Override
    public @Nullable OperationStore inDatabase(int database) {
        leaveSlot();
        return null;
    }

    /** Only a cross-slot transaction writes a flush mark together with other changes. That is slower for a few keys. */
    @Override
    public boolean tryFlush(boolean allDatabases) {
        if (rows.position().keys() > limits.bounds().rowsPerTurn()) {
            leaveSlot();
        }
        return false;
    }

    @Override
    public byte @Nullable [] randomStoredKey() {
        leaveSlot();
        return null;
    }

    /** Stops the operation, if it may become a cross-slot transaction. */
    public void leaveSlot() {
        if (mayLeaveSlot) {
            throw stopForOtherSlot();
        }
    }

    public StoppedException stopForOtherSlot() {
        hasLeftSlot = true;
        return new StoppedException();
    }

    @Override
    public OperationLimits limits() {
        return limits;
    }

    @Override
    public OperationRows rowsOf(byte[] key) {
        return rows;
    }

    @Override
    public Collection<OperationRows> allRows() {
        return List.of(rows);
    }

    @Override
    public WriteSize size() {
        return rows.size();
    }

    @Override
    public PageStore pagesOf(byte[] key) {
        return this;
    }

    @Override
    public PageStore firstPages() {
        return this;
    }

    @Override
    public OperationRows firstRows() {
        return rows;
    }

    public OperationRows rows() {
        return rows;
    }

    /** Whether the operation was stopped because it needs more memory than one operation may have. */
    public boolean isOutOfMemory() {
        return isOutOfMemory || limits.memory().isExceeded();
    }

    @Override
    public int slot() {
        return rows.position().slot();
    }

    @Override
    public long nowMs() {
        return rows.nowMs();
    }

    @Override
    public int valueBytesMax() {
        return limits.protocol().valueBytesMax();
    }

    @Override
    public int format() {
        return limits.format();
    }

    @Override
    public int pageBytes() {
        return limits.pageBytes();
    }

    @Override
    public RandomGenerator random() {
        random = random == null ? new SplittableRandom(seed) : random;
        return random;
    }

    @Override
    public @Nullable Row find(byte[] key) {
        return rows.find(key);
    }

    @Override
    public @Nullable Row findMetadata(byte[] key) {
        return rows.findMetadata(key);
    }

    @Override
    public void forEachPossibleKey(KeyFilter filter, byte[] from, Predicate<byte[]> action)
            throws RespException {
        requireWholeDatabase();
        spend(rows.count());
        rows.forEachPossibleKey(filter.prefix(), from, action);
    }

    @Override
    public long keyCount() throws RespException {
        requireWholeDatabase();
        spend(rows.count());
        return rows.keyCount();
    }

    private void requireWholeDatabase() throws RespException {
        if (Slots.databaseOf(slot()) == 0) {
            leaveSlot();
            throw new RespException(
                    "ERR a script that lists or counts the keys of several slots needs the main port");
        }
    }

    @Override
    public void put(byte[] key, StoredValue value, long expiryMs) {
        rows.put(key, value, expiryMs);
    }

    @Override
    public void update(byte[] key, StoredValue value, long expiryMs) {
        rows.update(key, value, expiryMs);
    }

    @Override
    public void delete(byte[] key, boolean freesPages) {
        rows.delete(key, freesPages);
    }

    @Override
    public boolean publishesEvents() {
        return !rows.audience().keyEvents().isEmpty();
    }

    @Override
    public void addEvent(char eventClass, String event, byte[] key) {
        if (publishesEvents()) {
            rows.messages().addEvent(eventClass, event, key);
            rows.requireMemory(0);
        }
    }

    @Override
    public long publish(Message message) throws RespException {
        spend(rows.messages().matchCost(message) / COMPARED_BYTES_PER_STEP);
        rows.requireMemory(message.bytes());
        return rows.messages().publish(message, limits.protocol().messagesBytesMax());
    }

    @Override
    public @Nullable Page read(PageId id) {
        return rows.pages().read(id);
    }

    @Override
    public boolean readsCache() {
        return rows.pages().readsCache();
    }

    @Override
    public boolean hasWritten() {
        return rows.pages().count() > 0;
    }

    @Override
    public boolean hasWritten(PageId id) {
        return rows.pages().hasWritten(id);
    }

    @Override
    public boolean readsAhead() {
        return limits.inBackground();
    }

    @Override
    public List<Page> readAhead(List<PageId> ids) {
        return rows.pages().readAhead(ids);
    }

    @Override
    public PageId allocate() {
        return rows.pages().allocate();
    }

    @Override
    public boolean mayOverwrite(PageId id) {
        return rows.pages().mayOverwrite(id);
    }

    @Override
    public void write(PageId id, Page page) {
        spend(page.length() / BYTES_PER_STEP);
        rows.pages().write(id, page);
    }

    @Override
    public void free(PageId id) {
        rows.pages().free(id);
    }

    @Override
    public void freeSubtree(PageId id) {
        rows.pages().addGarbage(List.of(new GarbageList.Item(GarbageList.Kind.SUBTREE, id)));
    }

    @Override
    public void spend(long more) {
        steps.spend(more);
    }

    @Override
    public void requireMemory(long bytes) {
        if (bytes + rows.pages().bytes() > limits.memoryBytes()) {
            isOutOfMemory = true;
            throw new StoppedException();
        }
        rows.requireMemory(bytes);
    }
}
