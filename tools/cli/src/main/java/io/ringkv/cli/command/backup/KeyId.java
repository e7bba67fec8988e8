package io.ringkv.cli.command.backup;

import java.nio.ByteBuffer;
import java.security.MessageDigest;

/** Stands for a key and its database in an index: 128 bits of their SHA-256. */
record KeyId(long high, long low) {
    static KeyId of(MessageDigest sha256, int database, byte[] key) {
        sha256.update((byte) database);
        ByteBuffer hash = ByteBuffer.wrap(sha256.digest(key));
        return new KeyId(hash.getLong(), hash.getLong());
    }
}
