package io.ringkv.node.core.service.follow;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.record.Bytes;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Encodes a subscriber's positions as the cursor that the client keeps: {@code checksum 4 | compressed positions}, in
 * Base64. The checksum also covers the cluster and the scope, so a cursor is valid only for those.
 */
final class CursorText {
    private static final String INVALID_CURSOR =
            "the cursor is invalid or truncated; see HELP FOLLOW";
    private static final int CHECKSUM = 4;
    private static final int VARINT_BYTES_MAX = 10;

    /** The size for all slots with the longest varints. Decompression stops at this size. */
    private static final int BYTES_MAX = 3 * VARINT_BYTES_MAX * (Slots.ALL + 1);

    private CursorText() {}

    static byte[] encode(String cluster, Scope scope, Positions positions) {
        byte[] plain = positions.encode(scope.slots());
        byte[] packed = new byte[CHECKSUM + plain.length + 64];
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(plain);
            deflater.finish();
            int length = deflater.deflate(packed, CHECKSUM, packed.length - CHECKSUM);
            if (!deflater.finished()) {
                throw new IllegalStateException("compressed positions are longer than plain ones");
            }
            Bytes.putInt(packed, 0, checksum(cluster, scope, plain));
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encode(Arrays.copyOf(packed, CHECKSUM + length));
        } finally {
            deflater.end();
        }
    }

    /**
     * Returns the positions of a cursor; empty positions if it belongs to another cluster or scope. Throws an
     * IllegalArgumentException if the text is not a cursor.
     */
    static Positions decode(String cluster, Scope scope, byte[] text) {
        byte[] packed = unpack(text);
        if (packed.length <= CHECKSUM) {
            throw new IllegalArgumentException(INVALID_CURSOR);
        }
        byte[] plain = new byte[BYTES_MAX];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(packed, CHECKSUM, packed.length - CHECKSUM);
            int length = inflater.inflate(plain);
            if (!inflater.finished()) {
                throw new IllegalArgumentException(INVALID_CURSOR);
            }
            plain = Arrays.copyOf(plain, length);
        } catch (DataFormatException e) {
            throw new IllegalArgumentException(INVALID_CURSOR, e);
        } finally {
            inflater.end();
        }
        Positions positions = new Positions();
        if (Bytes.getInt(packed, 0) == checksum(cluster, scope, plain)) {
            positions.update(plain);
        }
        return positions;
    }

    private static byte[] unpack(byte[] text) {
        try {
            // A hand-edited cursor file may end with a newline.
            String line = new String(text, StandardCharsets.ISO_8859_1).trim();
            return Base64.getUrlDecoder().decode(line);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(INVALID_CURSOR, e);
        }
    }

    private static int checksum(String cluster, Scope scope, byte[] plain) {
        CRC32C crc = new CRC32C();
        crc.update(cluster.getBytes(StandardCharsets.UTF_8));
        crc.update(scope.database());
        crc.update(scope.prefix());
        crc.update(plain);
        return (int) crc.getValue();
    }
}
