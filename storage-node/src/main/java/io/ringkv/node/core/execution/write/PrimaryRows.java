package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.LocalRows;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.node.core.execution.buffer.Steps;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.KeyUsage;
import io.ringkv.redis.request.CommandAction;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** The rows of this primary's slots, as one evaluation on the event loop reads them.  Reading from disk or from further slots counts toward its time slice. */
final class PrimaryRows extends LocalRows {

    /** With these costs, a time slice reads about 4,000 small rows, or 8 MiB. */
    private static final int STEPS_PER_ROW = 6;

    private static final int BYTES_PER_STEP = 256;
    private static final Row ABSENT = Row.tombstone(0, new byte[0], Version.NONE, null);

    final Steps steps;
    final OperationLimits limits;

    private final Evaluations node;
    private final Rows rows;
    private PrimaryRole firstRole;
    private long now;
    private long nowMs;
    private long storeReads;

    /** The number of declared keys is bounded already, so those in memory cost only their bytes. */
    private int freeRows;

    /** Whether the operation is a single command that may read only a part of a long value. */
    private boolean mayReadPart;

    private boolean isInOneSlot;

    // Most commands look a key up more than once.
    private @Nullable Key lastKey;
    private @Nullable Row lastRow;

    PrimaryRows(Evaluations node, Steps steps, PrimaryRole role, long now, long nowMs) {
        super(node.rows);
        this.node = node;
        this.rows = node.rows;
        this.steps = steps;
        this.limits = node.newLimits();
        restart(role, now, nowMs);
    }

    void restart(PrimaryRole role, long newNow, long newNowMs) {
        firstRole = role;
        now = newNow;
        nowMs = newNowMs;
        storeReads = rows.storeReads();
        lastKey = null;
        lastRow = null;
        steps.restart();
        limits.memory().restart();
    }

    PrimaryRole firstRole() {
        return firstRole;
    }

    long now() {
        return now;
    }

    long nowMs() {
        return nowMs;
    }

    void beginOperation(Operation operation) {
        freeRows = operation.action().keyCount();
        isInOneSlot = !operation.request().isCrossSlot();
        mayReadPart = !operation.isWrite()
                && freeRows == 1
                && operation.action() instanceof CommandAction;
    }

    OperationRows newBuffer() {
        return node.newBuffer(this, SlotLogPosition.of(firstRole), nowMs, limits);
    }

    void remember(Key key, @Nullable Row row) {
        lastKey = key;
        lastRow = row;
    }

    /** The router has checked the first slot. */
    @Nullable
    PrimaryRole roleUnlessBusy(int slot) {
        if (slot == firstRole.slotNumber()) {
            return firstRole;
        }
        PrimaryRole role = node.roles.of(slot);
        boolean isOpen = role != null
                && role.serves()
                && role.active()
                && !role.holdsRequests()
                && !node.isLocked.test(role);
        return isOpen ? role : null;
    }

    /**
     * Returns the key's row, or a tombstone; null if the operation needs a buffer for it. That would cost an {@code MGET}, or a
     * {@code DEL} of missing keys, more than its reads. It is needed to delete an expired value, to wait for a commit, and for a value that may be changed.
     */
    @Nullable
    Row readUnbuffered(Key key, boolean needsValue, boolean mayChange) {
        PrimaryRole role = roleUnlessBusy(key.slot());
        if (role == null) {
            return null;
        }
        Row row = Objects.requireNonNullElse(needsValue ? find(key) : findMetadata(key), ABSENT);
        boolean needsBuffer = mayChange && row.holdsKey()
                || row.hasUnrecordedExpiryAt(nowMs)
                || !role.isCommitted(role.sequenceToAwait(row));
        return needsBuffer ? null : row;
    }

    @Override
    public @Nullable Row find(Key key) {
        return key.equals(lastKey) && (lastRow == null || !lastRow.lacksValue())
                ? lastRow
                : load(key, mayReadPart ? Rows.Need.PART_OF_VALUE : Rows.Need.VALUE);
    }

    @Override
    public @Nullable Row findMetadata(Key key) {
        return key.equals(lastKey)
                ? lastRow
                : load(key, mayReadPart ? Rows.Need.METADATA_THEN_PART : Rows.Need.METADATA);
    }

    private @Nullable Row load(Key key, Rows.Need need) {
        remember(key, rows.find(key, need));
        return charged(key, lastRow);
    }

    @Override
    public @Nullable Row findWithoutValue(Key key) {
        Row row = key.equals(lastKey) ? lastRow : charged(key, rows.peekWithoutValue(key));
        return row == null ? null : row.withoutValue();
    }

    /** In the first slot, only the disk reads of an operation that names no other slot count. */
    private @Nullable Row charged(Key key, @Nullable Row row) {
        boolean wasInMemory = storeReads == rows.storeReads();
        storeReads = rows.storeReads();
        if (key.slot() != firstRole.slotNumber()) {
            steps.spend((wasInMemory && freeRows-- > 0 ? 0 : STEPS_PER_ROW)
                    + (row == null ? 0 : row.bytes().length / BYTES_PER_STEP));
        } else if (!wasInMemory && isInOneSlot) {
            steps.spend(STEPS_PER_ROW);
        }
        return row;
    }

    @Override
    public KeyUsage usageOf(Key key) {
        return node.accessTimes.usageOf(now, key);
    }

    void recordAccess(Key key) {
        node.accessTimes.recordAccess(now, key);
    }

    void countRead(boolean exists) {
        node.readCounts.add(exists);
    }
}
