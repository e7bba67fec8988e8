package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;

/**
 * One row of {@code RowSpace.COPY}: a staged chunk of a slot transfer, or a replicated record that arrived between two
 * chunks or after the last one.
 *
 * @param term the term with which the slot is in sync once the transfer is applied
 * @param chunk null for a record
 * @param record null for a chunk
 * @param isComplete whether the slot's rows match some position of the sender's log once this entry is applied
 */
record StagedEntry(
        long term,
        @Nullable TransferChunk chunk,
        @Nullable ReplicatedRecord record,
        boolean isComplete) {
    private static final int KIND_AT = 8;
    private static final int CONTENT_AT = 9;
    private static final byte CHUNK = 0;
    private static final byte RECORD = 1;
    private static final byte RECORD_AFTER_LAST_CHUNK = 2;

    static byte[] encode(long term, TransferChunk chunk) {
        byte[] content = chunk.encode();
        byte[] row = newRow(term, CHUNK, content.length);
        System.arraycopy(content, 0, row, CONTENT_AT, content.length);
        return row;
    }

    static byte[] encode(long term, ReplicatedRecord record, boolean isAfterLastChunk) {
        ReplicatedRecord whole = record.withDelta(null);
        byte[] row = newRow(
                term, isAfterLastChunk ? RECORD_AFTER_LAST_CHUNK : RECORD, whole.wireBytes());
        whole.encode(row, CONTENT_AT);
        return row;
    }

    private static byte[] newRow(long term, byte kind, int length) {
        byte[] row = new byte[CONTENT_AT + length];
        Bytes.putLong(row, 0, term);
        row[KIND_AT] = kind;
        return row;
    }

    static StagedEntry decode(byte[] row) {
        long term = Bytes.getLong(row, 0);
        byte[] content = Arrays.copyOfRange(row, CONTENT_AT, row.length);
        if (row[KIND_AT] == CHUNK) {
            TransferChunk chunk = TransferChunk.decode(content);
            return new StagedEntry(term, chunk, null, chunk.last());
        }
        ReplicatedRecord record = new ReplicatedRecord.Reader(content).next();
        return new StagedEntry(term, null, record, row[KIND_AT] == RECORD_AFTER_LAST_CHUNK);
    }

    /** Returns the slot's log position after this entry, if that {@link #isComplete}. */
    long position() {
        return chunk != null
                ? chunk.position()
                : Objects.requireNonNull(record).row().sequence();
    }

    /** Returns the key of an entry; entries are applied in the order of their numbers. */
    static byte[] key(int number) {
        byte[] key = new byte[Integer.BYTES];
        Bytes.putInt(key, 0, number);
        return key;
    }
}
