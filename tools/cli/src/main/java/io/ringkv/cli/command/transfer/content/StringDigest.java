package io.ringkv.cli.command.transfer.content;

import io.ringkv.model.value.Extent;
import io.ringkv.protocol.Limits;

import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * Hashes a string that comes in parts, whichever extents it is divided into. Another cluster may send the same string
 * whole, so the hash is that of its bytes. Only if it is too long for that, a run of zeros is hashed as its length.
 */
final class StringDigest {
    private static final byte[] ZEROS = new byte[4 << 10];

    private final MessageDigest sha256;

    /** Is 0 until the first extent, which only gives the length. */
    private int length;

    private int position;

    StringDigest(MessageDigest sha256) {
        this.sha256 = sha256;
    }

    void add(Extent extent) {
        if (length == 0) {
            length = extent.end();
            return;
        }
        extent.split(1, length, piece -> {
            addZeros(piece.offset() - position);
            sha256.update(piece.bytes());
            position = piece.end();
        });
    }

    byte[] finish() {
        addZeros(length - position);
        return sha256.digest();
    }

    private void addZeros(int count) {
        if (length <= Limits.VALUE_BYTES_CEILING) {
            for (int left = count; left > 0; left -= ZEROS.length) {
                sha256.update(ZEROS, 0, Math.min(left, ZEROS.length));
            }
        } else if (count > 0) {
            sha256.update(ByteBuffer.allocate(Long.BYTES).putLong(count).flip());
        }
    }
}
