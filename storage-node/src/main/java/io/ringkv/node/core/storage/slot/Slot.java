package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The state of one slot on this disk, whatever the node's role: its metadata, digest and watermarks. The metadata is the last
 * term in which the slot was in sync, and its log position in that term. The metadata is stored only when a term starts, a
 * slot transfer starts or finishes, or a watermark rises. In between, the newest row of the term gives the position, so
 * that a put writes a single row.
 */
public final class Slot {
    private static final long EMPTY_DIGEST = SlotDigest.of(SlotWatermarks.NONE);
    private static final StoredSessions NO_SESSIONS = new StoredSessions();

    private static final int WATERMARKS_AT = 17;
    private static final byte TRANSFERRING = 1;
    private static final byte INSTALLING = 2;

    /** The value of {@link #repliesSince} if the reply cache says nothing about this slot. */
    public static final long NO_REPLIES = Long.MAX_VALUE;

    private final int number;
    private final DirtySlots changes;
    private final StoredBytes totalBytes;
    private long syncedTerm;
    private long position;
    private @Nullable LogTail tail;
    private boolean isOnlyReplica;
    private long newestChange = LogTail.NONE;
    private boolean transferring;
    private long transferTerm;
    private byte @Nullable [] transferredThrough;
    private boolean installing;
    private long repliesSince = NO_REPLIES;

    private boolean suspect;
    private boolean staysSuspect;
    private boolean hasRefusedWrites;
    private long digest;
    private long bytes;
    private SlotCounts counts = new SlotCounts();
    private SlotWatermarks watermarks = SlotWatermarks.NONE;
    /** Null until a request id is stored, so that writes by Redis clients, which send none, touch less memory. */
    private @Nullable StoredSessions sessions;

    private List<SlotWatcher> watchers = List.of();

    /**
     * @param changes collects the slots that have changed
     * @param totalBytes sums up the bytes of all slots
     */
    public Slot(int number, DirtySlots changes, StoredBytes totalBytes) {
        this.totalBytes = totalBytes;
        this.number = number;
        this.changes = changes;
    }

    public int number() {
        return number;
    }

    /** Returns the last term in which this slot had everything that its primary had recovered; 0 for none. */
    public long syncedTerm() {
        return syncedTerm;
    }

    /** Returns the sequence of the last record applied in that term. */
    public long position() {
        return position;
    }

    /** Marks the slot as in sync with this term, up to this sequence. */
    public void markSynced(long term, long newPosition) {
        InvariantViolation.require(term >= syncedTerm, "a synced term never decreases");
        addToTail(null);
        syncedTerm = term;
        repliesSince = NO_REPLIES;
        position = newPosition;
        transferring = false;
        transferTerm = 0;
        installing = false;
        suspect = false;
        hasRefusedWrites = false;
        changes.metadataChanged(number);
    }

    /**
     * Returns the term since which the reply cache knows every write that this replica has, and no other one (rule R2). That
     * ends when the replica changes by anything but the next record.
     */
    public long repliesSince() {
        return transferring ? NO_REPLIES : repliesSince;
    }

    public void repliesSince(long term) {
        repliesSince = term;
    }

    public void watch(SlotWatcher watcher) {
        List<SlotWatcher> more = new ArrayList<>(watchers);
        more.add(watcher);
        watchers = more;
    }

    public void unwatch(SlotWatcher watcher) {
        List<SlotWatcher> fewer = new ArrayList<>(watchers);
        fewer.remove(watcher);
        watchers = fewer.isEmpty() ? List.of() : fewer;
    }

    /** Call this before the change, so that watchers can attribute it to the key. */
    void changed(Key key) {
        if (!watchers.isEmpty()) {
            watchers.forEach(watcher -> watcher.changing(key));
        }
    }

    void useTail(LogTail shared) {
        tail = shared;
    }

    /**
     * Call this before the slot leaves its log position, and for each key of an incremental transfer.
     *
     * @param key the key that changes; null for none
     */
    public void addToTail(byte @Nullable [] key) {
        if (isOnlyReplica) {
            clearTail();
        } else if (tail != null && syncedTerm != 0) {
            long term = transferring ? LogTail.NO_TERM : syncedTerm;
            newestChange = tail.append(newestChange, term, position, key);
        }
    }

    /** Without other replicas, nobody can catch up from the tail. */
    public void isOnlyReplica(boolean isOnly) {
        isOnlyReplica = isOnly;
    }

    /** Call this when keys change without being added to the tail. */
    public void clearTail() {
        newestChange = LogTail.NONE;
    }

    long newestChange() {
        return newestChange;
    }

    void applied(long sequence) {
        position = sequence;
        changes.changed(number);
    }

    /** Counts the next record, whose row replaces a value or belongs to a new key. An overwrite does not even read the counts. */
    void appliedPlain(Row row, long digestChange, long bytesChange, boolean isNewKey) {
        position = row.sequence();
        addWrite(digestChange, bytesChange, isNewKey);
        if (row.nextExpiryMs() != Row.NEVER && counts.addExpiry(row.nextExpiryMs())) {
            changes.changed(number);
        } else {
            changes.written(this, digestChange, bytesChange, isNewKey);
        }
    }

    void restoreWrite(Version version, long digestChange, long bytesChange, boolean isNewKey) {
        position = version.term() == syncedTerm ? version.sequence() : position;
        addWrite(digestChange, bytesChange, isNewKey);
        changes.changed(number);
    }

    private void addWrite(long digestChange, long bytesChange, boolean isNewKey) {
        digest += digestChange;
        bytes += bytesChange;
        totalBytes.add(bytesChange);
        if (isNewKey) {
            counts.addKey();
        }
    }

    /** Whether this disk has no data of the slot and was never in sync with it. */
    public boolean isEmpty() {
        return syncedTerm == 0 && !transferring && counts.keys() == 0 && digest == EMPTY_DIGEST;
    }

    /** Resets the slot after it has moved away and its rows are gone. */
    public void reset() {
        watchers.forEach(SlotWatcher::replaced);
        clearTail();
        syncedTerm = 0;
        repliesSince = NO_REPLIES;
        position = 0;
        transferring = false;
        transferTerm = 0;
        installing = false;
        suspect = false;
        staysSuspect = false;
        hasRefusedWrites = false;
        changeBytes(-bytes);
        counts(new SlotCounts());
        watermarks(SlotWatermarks.NONE);
        sessions = null;
        digest = SlotDigest.of(watermarks);
        changes.metadataChanged(number);
    }

    /**
     * Whether a transfer is partly applied. Position and synced term still have their values from before the transfer.
     */
    public boolean transferring() {
        return transferring;
    }

    /** Returns the term of the primary whose transfer this process is receiving; 0 for none. */
    public long transferTerm() {
        return transferTerm;
    }

    /** @param key the last transferred key; null for the end of the slot */
    public void transferredThrough(byte @Nullable [] key) {
        watchers.forEach(SlotWatcher::replaced);
        transferredThrough = key;
    }

    /**
     * Whether a later chunk of the transfer covers this key. Until then, records for the key are not applied, because
     * they build on the sender's state and not on this replica's.
     */
    public boolean awaitsTransfer(byte[] key) {
        return transferTerm != 0
                && transferredThrough != null
                && Arrays.compareUnsigned(key, transferredThrough) > 0;
    }

    boolean awaitsLastChunk() {
        return transferring && transferredThrough != null;
    }

    /** Whether the transfer continues with the chunk after this key. */
    public boolean isTransferredThrough(byte @Nullable [] key) {
        return Arrays.equals(key, transferredThrough);
    }

    /**
     * Aborts a transfer after this replica has refused a part of it. Later chunks are useless, and the transfer starts
     * again.
     */
    public void abortTransfer() {
        transferTerm = 0;
        changes.metadataChanged(number);
    }

    public void startTransfer(long term) {
        addToTail(null);
        transferring = true;
        transferTerm = term;
        changes.metadataChanged(number);
    }

    /** Expects a transfer from this term's primary that is staged apart from the slot until it is complete. */
    public void awaitStagedTransfer(long term) {
        transferTerm = term;
        changes.metadataChanged(number);
    }

    /**
     * Whether a complete staged transfer is replacing the slot's content. The rows are then a mix of two states, so the
     * slot is excluded from quorums.
     */
    public boolean isInstalling() {
        return installing;
    }

    public void startInstalling() {
        addToTail(null);
        transferring = true;
        installing = true;
        changes.metadataChanged(number);
    }

    /** Abandons the installation, which leaves the slot like any other with a partial transfer. */
    public void abortInstalling() {
        installing = false;
        transferTerm = 0;
    }

    /**
     * Whether the slot may lack its newest writes. It is then excluded from quorums until a primary brings it in sync.
     */
    public boolean suspect() {
        return suspect || staysSuspect;
    }

    void keepSuspect(boolean keeps) {
        staysSuspect = keeps;
        changes.metadataChanged(number);
    }

    public void markSuspect() {
        suspect = true;
        changes.metadataChanged(number);
    }

    /** Counts this slot for quorums although it may lack writes, because too few trustworthy replicas are left. */
    public void acceptSuspect() {
        suspect = false;
        staysSuspect = false;
        changes.metadataChanged(number);
    }

    /** Whether this replica has refused writes for lack of space, and has not been brought in sync since. */
    boolean hasRefusedWrites() {
        return hasRefusedWrites;
    }

    public void markWritesRefused() {
        hasRefusedWrites = true;
        changes.metadataChanged(number);
    }

    public long digest() {
        return digest;
    }

    public void digest(long newDigest) {
        watchers.forEach(SlotWatcher::replaced);
        digest = newDigest;
        changes.changed(number);
    }

    void changeDigest(long removed, long added) {
        digest += added - removed;
        changes.changed(number);
    }

    /**
     * Returns the bytes of the slot's keys with their rows. Request ids in rows of their own do not count. A transfer
     * updates the sum as its chunks are applied.
     */
    public long bytes() {
        return bytes;
    }

    void changeBytes(long change) {
        bytes += change;
        totalBytes.add(change);
        changes.changed(number);
    }

    public SlotCounts counts() {
        return counts;
    }

    /** Replaces the counts after all rows were counted. */
    public void counts(SlotCounts counted) {
        counts.leaveTotals();
        counts = counted;
        changes.changed(number);
    }

    /** Counts a row that was just written. {@link SlotCounts#replaced} takes the replaced row out of the counts. */
    void added(Key key, Row row) {
        counts.added(key.bytes(), row, watermarks);
        if (row.isTombstone()) {
            trackRequestId(row);
        }
    }

    /** Tracks the request id that a tombstone may carry. */
    public void trackRequestId(Row tombstone) {
        RequestId id = tombstone.requestId();
        if (id != null) {
            sessions().add(id);
        }
    }

    /** Returns the watermarks below which the slot needs no request ids and tombstones. */
    public SlotWatermarks watermarks() {
        return watermarks;
    }

    public void watermarks(SlotWatermarks newMarks) {
        if (!newMarks.flushed().equals(watermarks.flushed())) {
            changes.flushMarkChanged(number);
        }
        watermarks = newMarks;
    }

    /** @param keysBelow the number of stored keys with a lower version */
    public void setFlushMark(Version mark, long keysBelow) {
        SlotWatermarks marks = watermarks.withFlushed(mark);
        changeDigest(SlotDigest.of(watermarks), SlotDigest.of(marks));
        watermarks(marks);
        counts.flushedKeys(keysBelow);
    }

    /** Returns the sessions whose ids have rows of their own here or are in tombstones. */
    public StoredSessions sessions() {
        sessions = sessions == null ? new StoredSessions() : sessions;
        return sessions;
    }

    /** Returns the number of request ids that have rows of their own. */
    public long requestIds() {
        return sessions == null ? 0 : sessions.ids();
    }

    /** Returns a lower bound for the start of every session with a stored id; {@link Long#MAX_VALUE} without one. */
    public long oldestSessionMs() {
        return sessions == null ? Long.MAX_VALUE : sessions.oldestMs();
    }

    /** Loads the fields that a write changes into the CPU cache. The result is meaningless. */
    public long prefetch(boolean withCounts) {
        return number
                + syncedTerm
                + digest
                + (withCounts ? counts.prefetch() : 0)
                + watermarks.floorMs();
    }

    public SlotReport report() {
        return new SlotReport(number, syncedTerm, position, transferring, suspect(), digest);
    }

    StoredSessions storedSessions() {
        return sessions == null ? NO_SESSIONS : sessions;
    }

    /** Restores the state. Call it after {@link #restoreMetadata}. */
    void restore(SlotState state) {
        if (state.term() == syncedTerm) {
            position = state.position();
        }
        digest += state.digest();
        changeBytes(state.bytes());
        counts(SlotCounts.of(state));
        sessions = state.ids() > 0 || state.sessionsEndMs() > 0 ? StoredSessions.of(state) : null;
    }

    public byte[] encodeMetadata() {
        byte[] row = new byte[WATERMARKS_AT + SlotWatermarks.bytes(watermarks.hasFlushMark())];
        Bytes.putLong(row, 0, syncedTerm);
        Bytes.putLong(row, 8, position);
        row[16] = installing ? INSTALLING : transferring ? TRANSFERRING : 0;
        watermarks.encode(row, WATERMARKS_AT);
        return row;
    }

    public void restoreMetadata(byte[] row) {
        syncedTerm = Bytes.getLong(row, 0);
        position = Bytes.getLong(row, 8);
        installing = row[16] == INSTALLING;
        transferring = installing || row[16] == TRANSFERRING;
        watermarks(SlotWatermarks.decode(row, WATERMARKS_AT));
        digest = SlotDigest.of(watermarks);
        changes.metadataChanged(number);
    }
}
