package io.ringkv.model.record;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A request id stored in a row of its own, with the result that a retry of the request gets (rule I1). Such a row
 * exists if the record with the id was overwritten, or if the request changed nothing and so had no record. Without the
 * second kind, a delayed duplicate could take effect after its client was told that there was nothing to do.
 *
 * @param version the version of the record that carried the id, or of the no-op record that took its position in the
 *     slot's log
 * @param reply the complete reply of a multi-key operation; null for the other results, which need none
 */
public record StoredRequestId(
        RequestId id, Version version, RequestResult result, byte @Nullable [] reply) {
    /** The size of a row without a reply: id, version, kind. */
    public static final int FIXED_BYTES = RequestId.BYTES + 17;

    private static final int LENGTH_BYTES = 4;
    private static final int CHECKSUM_BYTES = 4;

    public StoredRequestId(RequestId id, Version version, RequestResult result) {
        this(id, version, result, null);
    }

    private static final int TERMINATOR_BYTES = 2;

    /**
     * Returns the key of the row within its slot: the user's key, escaped, and then the id. So the rows sort in the
     * order of the users' keys, and all rows of one key are adjacent. Escaping adds 0x01 after each zero byte; two zero
     * bytes terminate the key.
     */
    public static byte[] rowKey(byte[] key, RequestId id) {
        byte[] rowKey = withEscaped(key, RequestId.BYTES);
        Row.putRequestId(rowKey, rowKey.length - RequestId.BYTES, id);
        return rowKey;
    }

    /** Returns a key that sorts before the rows of all ids of this key, and after those of the previous key. */
    public static byte[] lowerBoundOf(byte[] key) {
        return withEscaped(key, 0);
    }

    /** Returns a key that sorts after the rows of all ids of this key, and before those of the next key. */
    public static byte[] upperBoundOf(byte[] key) {
        byte[] upperBound = withEscaped(key, 1);
        // No id starts with this byte, because no session was created before 1970.
        upperBound[upperBound.length - 1] = (byte) 0xff;
        return upperBound;
    }

    private static byte[] withEscaped(byte[] key, int extraBytes) {
        int zeros = 0;
        for (byte b : key) {
            zeros += b == 0 ? 1 : 0;
        }
        byte[] escaped = new byte[key.length + zeros + TERMINATOR_BYTES + extraBytes];
        int at = 0;
        for (byte b : key) {
            escaped[at++] = b;
            if (b == 0) {
                escaped[at++] = 1;
            }
        }
        return escaped;
    }

    /** Returns the user's key within a row key. */
    public static byte[] userKey(byte[] rowKey) {
        int end = rowKey.length - RequestId.BYTES - TERMINATOR_BYTES;
        int length = 0;
        for (int at = 0; at < end; at++) {
            at += rowKey[at] == 0 ? 1 : 0;
            length++;
        }
        byte[] key = new byte[length];
        int from = 0;
        for (int i = 0; i < length; i++) {
            key[i] = rowKey[from];
            from += rowKey[from] == 0 ? 2 : 1;
        }
        return key;
    }

    /** Whether these bytes are a valid request-id row for this row key. An undamaged row always is. */
    public static boolean isRow(byte[] rowKey, byte[] row) {
        return row.length >= FIXED_BYTES
                && RequestResult.isKnown(row[FIXED_BYTES - 1])
                && row.length == length(row, 0)
                && (row.length == FIXED_BYTES || Bytes.getInt(row, row.length - 4) == checksum(row))
                && rowKey.length >= TERMINATOR_BYTES + RequestId.BYTES
                && Arrays.equals(rowKey, rowKey(userKey(rowKey), decode(row).id));
    }

    /** Returns the length of the row that starts at this offset, as given by its header. */
    public static int length(byte[] from, int at) {
        if (at > from.length - FIXED_BYTES) {
            throw new IllegalArgumentException("a request-id row is truncated");
        }
        boolean hasReply = from[at + FIXED_BYTES - 1] == RequestResult.REPLIED.code();
        if (hasReply && at > from.length - FIXED_BYTES - LENGTH_BYTES) {
            throw new IllegalArgumentException("a request-id row is truncated");
        }
        return hasReply
                ? FIXED_BYTES + LENGTH_BYTES + Bytes.getInt(from, at + FIXED_BYTES) + CHECKSUM_BYTES
                : FIXED_BYTES;
    }

    private static int checksum(byte[] row) {
        CRC32C crc = new CRC32C();
        crc.update(row, 0, row.length - CHECKSUM_BYTES);
        return (int) crc.getValue();
    }

    /** Returns the length of the row. */
    public int bytes() {
        return reply == null
                ? FIXED_BYTES
                : FIXED_BYTES + LENGTH_BYTES + reply.length + CHECKSUM_BYTES;
    }

    public byte[] encode() {
        byte[] row = new byte[bytes()];
        Row.putRequestId(row, 0, id);
        Bytes.putLong(row, RequestId.BYTES, version.term());
        Bytes.putLong(row, RequestId.BYTES + 8, version.sequence());
        row[FIXED_BYTES - 1] = (byte) result.code();
        if (reply != null) {
            Bytes.putInt(row, FIXED_BYTES, reply.length);
            System.arraycopy(reply, 0, row, FIXED_BYTES + LENGTH_BYTES, reply.length);
            Bytes.putInt(row, row.length - CHECKSUM_BYTES, checksum(row));
        }
        return row;
    }

    public static StoredRequestId decode(byte[] row) {
        if (row.length != length(row, 0)) {
            throw new IllegalArgumentException("a request-id row of " + row.length + " bytes");
        }
        Version version = new Version(
                Bytes.getLong(row, RequestId.BYTES), Bytes.getLong(row, RequestId.BYTES + 8));
        return new StoredRequestId(
                Row.getRequestId(row, 0),
                version,
                RequestResult.of(row[FIXED_BYTES - 1]),
                row.length == FIXED_BYTES
                        ? null
                        : Arrays.copyOfRange(
                                row, FIXED_BYTES + LENGTH_BYTES, row.length - CHECKSUM_BYTES));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredRequestId that
                && id.equals(that.id)
                && version.equals(that.version)
                && result == that.result
                && Arrays.equals(reply, that.reply);
    }

    @Override
    public int hashCode() {
        return 31 * id.hashCode() + version.hashCode();
    }
}
