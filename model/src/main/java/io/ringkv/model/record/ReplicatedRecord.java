package io.ringkv.model.record;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * One entry of the replication stream from a primary to a replica. The record names the version that it replaces, so
 * that the replica can update its digest without a read. It also carries the request id, if any, that goes into a row
 * of its own.
 *
 * @param slot below {@link Slots#ALL}
 * @param term the slot's term at the sender; the row's own version may be older only in a slot transfer
 * @param previous the version that the primary replaced, {@link Version#NONE} if the key was new
 * @param replacesLive whether the previous version was a value, not a tombstone
 * @param joined whether the next record belongs to the same operation; a replica stores both or none (rule G1)
 * @param droppedIds the request-id rows of this key that are deleted, because their clients have acknowledged the
 *     replies
 * @param replacedBytes the length of the replaced row, so that the replica can track its stored bytes; {@link #UNKNOWN_LENGTH}
 *     if there is none, or the sender has not read it
 * @param replies a block of {@link CachedReply}, for the reply cache; only an operation's last record and its empty notes have any
 * @param delta a {@link RowDelta} against the replaced row, which is sent instead of the row. A record that was received
 *     with a delta has no row until it is {@linkplain #resolve resolved}.
 */
public record ReplicatedRecord(
        int slot,
        long term,
        Version previous,
        boolean replacesLive,
        byte[] key,
        Row row,
        @Nullable StoredRequestId storedId,
        int replacedBytes,
        boolean joined,
        List<StoredRequestId> droppedIds,
        byte[] replies,
        byte @Nullable [] delta) {

    /** The value of {@code replacedBytes} in a record that does not carry the length of the replaced row. */
    public static final int UNKNOWN_LENGTH = -1;

    private static final int FIXED_BYTES = 2 + 8 + 16 + 2 + 1 + 4;
    private static final int HAS_STORED_ID = 1;
    private static final int REPLACES_LIVE = 2;
    private static final int HAS_REPLACED_BYTES = 4;
    private static final int JOINED = 8;
    private static final int HAS_DROPPED_IDS = 16;
    private static final int HAS_REPLIES = 32;
    private static final int IS_DELTA = 64;
    private static final byte[] NO_REPLIES = {};
    private static final Row UNRESOLVED = Row.of(new byte[0]);

    /** The most request ids that a record can drop. */
    public static final int DROPPED_IDS_MAX = 8;

    /** A record that is a complete operation by itself. */
    public ReplicatedRecord(
            int slot,
            long term,
            Version previous,
            boolean replacesLive,
            byte[] key,
            Row row,
            @Nullable StoredRequestId storedId,
            int replacedBytes) {
        this(
                slot,
                term,
                previous,
                replacesLive,
                key,
                row,
                storedId,
                replacedBytes,
                false,
                List.of(),
                NO_REPLIES,
                null);
    }

    /** Returns a copy that also deletes these request ids of its key. */
    public ReplicatedRecord withDroppedIds(List<StoredRequestId> ids) {
        return new ReplicatedRecord(
                slot,
                term,
                previous,
                replacesLive,
                key,
                row,
                storedId,
                replacedBytes,
                joined,
                ids,
                replies,
                delta);
    }

    public ReplicatedRecord withReplies(List<CachedReply> cached) {
        return cached.isEmpty()
                ? this
                : new ReplicatedRecord(
                        slot,
                        term,
                        previous,
                        replacesLive,
                        key,
                        row,
                        storedId,
                        replacedBytes,
                        joined,
                        droppedIds,
                        CachedReply.join(cached),
                        delta);
    }

    /** @param newDelta null to send the row */
    public ReplicatedRecord withDelta(byte @Nullable [] newDelta) {
        return delta == null && newDelta == null ? this : with(row, newDelta);
    }

    /** Returns this record with the result of applying its delta; null if the row has another version, or the result is not intact. */
    public @Nullable ReplicatedRecord resolve(ByteBuffer replaced) {
        byte[] bytes = Row.hasVersion(replaced, previous)
                ? RowDelta.apply(replaced, Objects.requireNonNull(delta))
                : null;
        Row resolved = bytes == null ? UNRESOLVED : Row.of(bytes);
        return resolved.intactFor(slot, key) ? with(resolved, delta) : null;
    }

    private ReplicatedRecord with(Row newRow, byte @Nullable [] newDelta) {
        return new ReplicatedRecord(
                slot,
                term,
                previous,
                replacesLive,
                key,
                newRow,
                storedId,
                replacedBytes,
                joined,
                droppedIds,
                replies,
                newDelta);
    }

    private byte[] content() {
        return delta == null ? row.bytes() : delta;
    }

    /** Returns the number of bytes on the wire. */
    public int wireBytes() {
        return FIXED_BYTES
                + key.length
                + content().length
                + (storedId == null ? 0 : storedId.bytes())
                + (replacedBytes == UNKNOWN_LENGTH ? 0 : Integer.BYTES)
                + droppedIdBytes()
                + (replies.length == 0 ? 0 : Integer.BYTES + replies.length);
    }

    private int droppedIdBytes() {
        int bytes = droppedIds.isEmpty() ? 0 : 1;
        for (int i = 0; i < droppedIds.size(); i++) {
            bytes += droppedIds.get(i).bytes();
        }
        return bytes;
    }

    /** Writes this record into a block, and returns the position after it. */
    public int encode(byte[] to, int at) {
        return encode(to, at, joined);
    }

    /** @param joinsNext takes the place of {@link #joined} */
    public int encode(byte[] to, int at, boolean joinsNext) {
        int p = at;
        Bytes.putShort(to, p, slot);
        p += Short.BYTES;
        Bytes.putLong(to, p, term);
        Bytes.putLong(to, p + 8, previous.term());
        Bytes.putLong(to, p + 16, previous.sequence());
        p += 24;
        Bytes.putShort(to, p, key.length);
        p += Short.BYTES;
        to[p++] = (byte) ((storedId == null ? 0 : HAS_STORED_ID)
                | (replacesLive ? REPLACES_LIVE : 0)
                | (replacedBytes == UNKNOWN_LENGTH ? 0 : HAS_REPLACED_BYTES)
                | (joinsNext ? JOINED : 0)
                | (droppedIds.isEmpty() ? 0 : HAS_DROPPED_IDS)
                | (replies.length == 0 ? 0 : HAS_REPLIES)
                | (delta == null ? 0 : IS_DELTA));
        byte[] content = content();
        Bytes.putInt(to, p, content.length);
        p += 4;
        System.arraycopy(key, 0, to, p, key.length);
        p += key.length;
        System.arraycopy(content, 0, to, p, content.length);
        p += content.length;
        if (storedId != null) {
            System.arraycopy(storedId.encode(), 0, to, p, storedId.bytes());
            p += storedId.bytes();
        }
        if (replacedBytes != UNKNOWN_LENGTH) {
            Bytes.putInt(to, p, replacedBytes);
            p += Integer.BYTES;
        }
        if (!droppedIds.isEmpty()) {
            to[p++] = (byte) droppedIds.size();
            for (StoredRequestId id : droppedIds) {
                System.arraycopy(id.encode(), 0, to, p, id.bytes());
                p += id.bytes();
            }
        }
        if (replies.length > 0) {
            Bytes.putInt(to, p, replies.length);
            System.arraycopy(replies, 0, to, p + Integer.BYTES, replies.length);
            p += Integer.BYTES + replies.length;
        }
        return p;
    }

    /** Decodes the records of a block. Throws IllegalArgumentException if an operation is incomplete. */
    public static List<ReplicatedRecord> decodeAll(byte[] block) {
        return new Reader(block).nextOperations(Integer.MAX_VALUE);
    }

    /** Reads the records of a block sequentially. Throws IllegalArgumentException if the block is truncated. */
    public static final class Reader {
        private final byte[] block;
        private int at;

        public Reader(byte[] block) {
            this.block = block;
        }

        public boolean hasNext() {
            return at < block.length;
        }

        /** Reads whole operations, until they have this many records or the block ends. */
        public List<ReplicatedRecord> nextOperations(int recordsMin) {
            List<ReplicatedRecord> records = new ArrayList<>();
            for (boolean joined = false; joined || hasNext() && records.size() < recordsMin; ) {
                ReplicatedRecord next = next();
                records.add(next);
                joined = next.joined;
            }
            return records;
        }

        public ReplicatedRecord next() {
            requireBytes(FIXED_BYTES);
            int slot = Bytes.getShort(block, at);
            long term = Bytes.getLong(block, at + 2);
            long previousTerm = Bytes.getLong(block, at + 10);
            long previousSequence = Bytes.getLong(block, at + 18);
            int keyLength = Bytes.getShort(block, at + 26);
            int flags = block[at + 28];
            int rowLength = Bytes.getInt(block, at + 29);
            at += FIXED_BYTES;
            byte[] key = take(keyLength);
            byte[] content = take(rowLength);
            boolean isDelta = (flags & IS_DELTA) != 0;
            Row row = isDelta ? UNRESOLVED : Row.of(content);
            StoredRequestId storedId = (flags & HAS_STORED_ID) == 0
                    ? null
                    : StoredRequestId.decode(take(StoredRequestId.length(block, at)));
            int replacedBytes = (flags & HAS_REPLACED_BYTES) != 0 ? takeInt() : UNKNOWN_LENGTH;
            List<StoredRequestId> droppedIds = List.of();
            if ((flags & HAS_DROPPED_IDS) != 0) {
                int count = take(1)[0];
                droppedIds = new ArrayList<>(DROPPED_IDS_MAX);
                for (int i = 0; i < count; i++) {
                    droppedIds.add(StoredRequestId.decode(take(StoredRequestId.length(block, at))));
                }
            }
            Version previous = previousTerm == 0 && previousSequence == 0
                    ? Version.NONE
                    : new Version(previousTerm, previousSequence);
            if (slot >= Slots.ALL || !isDelta && !row.intactFor(slot, key)) {
                throw new IllegalArgumentException(
                        "a record of slot " + slot + " fails its checksum");
            }
            return new ReplicatedRecord(
                    slot,
                    term,
                    previous,
                    (flags & REPLACES_LIVE) != 0,
                    key,
                    row,
                    storedId,
                    replacedBytes,
                    (flags & JOINED) != 0,
                    droppedIds,
                    (flags & HAS_REPLIES) == 0 ? NO_REPLIES : take(takeInt()),
                    isDelta ? content : null);
        }

        private int takeInt() {
            requireBytes(Integer.BYTES);
            at += Integer.BYTES;
            return Bytes.getInt(block, at - Integer.BYTES);
        }

        private byte[] take(int length) {
            requireBytes(length);
            byte[] part = Arrays.copyOfRange(block, at, at + length);
            at += length;
            return part;
        }

        private void requireBytes(int length) {
            if (length < 0 || length > block.length - at) {
                throw new IllegalArgumentException("a block of records is truncated");
            }
        }
    }
}
