package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.StoredKey;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A chunk of a slot transfer: everything stored for one key range. The last chunk carries the log position of the whole
 * transfer and the digest that the receiver must reach.
 *
 * @param incremental the chunk has only keys that may differ at the receiver; one without row and ids is deleted there
 * @param marks the primary's watermarks, below which it has dropped request ids and tombstones
 * @param flushedKeys the number of stored keys below the flush mark, which saves the receiver a scan
 * @param after exclusive; null for the start of the slot, where the receiver starts a new transfer
 * @param through inclusive; null for the end of the slot, which completes the transfer
 */
public record TransferChunk(
        boolean incremental,
        long position,
        long digest,
        SlotWatermarks marks,
        long flushedKeys,
        byte @Nullable [] after,
        byte @Nullable [] through,
        List<StoredKey> keys) {

    private static final int NONE = 0xffff;
    private static final int MARKS_AT = 17;
    private static final int INCREMENTAL = 1;
    private static final int HAS_FLUSH_MARK = 2;
    private static final int LENGTHS_BYTES = 10;

    TransferChunk with(List<StoredKey> newKeys) {
        return new TransferChunk(
                incremental, position, digest, marks, flushedKeys, after, through, newKeys);
    }

    /** Returns the part of the chunk after one key and through another. */
    TransferChunk part(byte @Nullable [] from, byte @Nullable [] to) {
        List<StoredKey> within = keys.stream()
                .filter(stored -> from == null || Arrays.compareUnsigned(stored.key(), from) > 0)
                .filter(stored -> to == null || Arrays.compareUnsigned(stored.key(), to) <= 0)
                .toList();
        return new TransferChunk(
                incremental, position, digest, marks, flushedKeys, from, to, within);
    }

    public boolean first() {
        return after == null;
    }

    public boolean last() {
        return through == null;
    }

    /** Returns the encoded size of one key. */
    static int bytes(StoredKey stored) {
        int ids = 0;
        for (byte[] id : stored.ids()) {
            ids += id.length;
        }
        return LENGTHS_BYTES + stored.key().length + length(stored.row()) + ids;
    }

    public byte[] encode() {
        boolean hasFlushMark = marks.hasFlushMark();
        int boundsAt =
                MARKS_AT + SlotWatermarks.bytes(hasFlushMark) + (hasFlushMark ? Long.BYTES : 0);
        int size = boundsAt + 4 + length(after) + length(through);
        for (StoredKey stored : keys) {
            size += bytes(stored);
        }
        byte[] to = new byte[size];
        to[0] = (byte) ((incremental ? INCREMENTAL : 0) | (hasFlushMark ? HAS_FLUSH_MARK : 0));
        Bytes.putLong(to, 1, position);
        Bytes.putLong(to, 9, digest);
        marks.encode(to, MARKS_AT);
        if (hasFlushMark) {
            Bytes.putLong(to, boundsAt - Long.BYTES, flushedKeys);
        }
        int at = putLengthPrefixed(to, putLengthPrefixed(to, boundsAt, after), through);
        for (StoredKey stored : keys) {
            at = put(to, at, stored);
        }
        return to;
    }

    private static int put(byte[] to, int from, StoredKey stored) {
        int at = putLengthPrefixed(to, from, stored.key());
        Bytes.putInt(to, at, stored.row() == null ? -1 : stored.row().length);
        Bytes.putInt(to, at + 4, stored.ids().size());
        at += 8;
        if (stored.row() != null) {
            at = copy(to, at, stored.row());
        }
        for (byte[] id : stored.ids()) {
            at = copy(to, at, id);
        }
        return at;
    }

    private static int copy(byte[] to, int at, byte[] part) {
        System.arraycopy(part, 0, to, at, part.length);
        return at + part.length;
    }

    private static int length(byte @Nullable [] part) {
        return part == null ? 0 : part.length;
    }

    private static int putLengthPrefixed(byte[] to, int at, byte @Nullable [] key) {
        int length = key == null ? NONE : key.length;
        to[at] = (byte) (length >>> 8);
        to[at + 1] = (byte) length;
        return key == null ? at + 2 : copy(to, at + 2, key);
    }

    /**
     * Decodes a chunk.
     *
     * @throws IllegalArgumentException if the block is not a valid chunk
     */
    public static TransferChunk decode(byte[] block) {
        Reader reader = new Reader(block);
        int flags = reader.number(1);
        boolean incremental = (flags & INCREMENTAL) != 0;
        boolean hasFlushMark = (flags & HAS_FLUSH_MARK) != 0;
        long position = Bytes.getLong(reader.take(8), 0);
        long digest = Bytes.getLong(reader.take(8), 0);
        SlotWatermarks marks =
                SlotWatermarks.decode(reader.take(SlotWatermarks.bytes(hasFlushMark)), 0);
        long flushedKeys = hasFlushMark ? Bytes.getLong(reader.take(8), 0) : 0;
        byte[] after = reader.lengthPrefixed();
        byte[] through = reader.lengthPrefixed();
        List<StoredKey> keys = new ArrayList<>();
        while (reader.at < block.length) {
            keys.add(reader.key());
        }
        return new TransferChunk(
                incremental, position, digest, marks, flushedKeys, after, through, keys);
    }

    private static final class Reader {
        final byte[] block;
        int at;

        Reader(byte[] block) {
            this.block = block;
        }

        StoredKey key() {
            byte[] key = take(number(2));
            int rowLength = number(4);
            int idCount = number(4);
            byte[] row = rowLength == -1 ? null : take(rowLength);
            List<byte[]> ids = new ArrayList<>(0);
            for (int i = 0; i < idCount; i++) {
                ids.add(take(StoredRequestId.length(block, at)));
            }
            return new StoredKey(key, row, ids);
        }

        int number(int bytes) {
            int number = 0;
            for (byte b : take(bytes)) {
                number = number << 8 | b & 0xff;
            }
            return number;
        }

        byte @Nullable [] lengthPrefixed() {
            int length = number(2);
            return length == NONE ? null : take(length);
        }

        byte[] take(int length) {
            if (length < 0 || length > block.length - at) {
                throw new IllegalArgumentException("a chunk of a slot transfer is truncated");
            }
            byte[] part = new byte[length];
            System.arraycopy(block, at, part, 0, length);
            at += length;
            return part;
        }
    }
}
