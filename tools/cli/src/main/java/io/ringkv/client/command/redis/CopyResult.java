package io.ringkv.client.command.redis;

import io.ringkv.protocol.record.Version;

/**
 * What a pass did with one key.
 *
 * @param difference what differed, if the key was written, or why it is left out
 * @param version the version that was written; {@link Version#NONE} for none
 * @param isLeftOut whether RingKV cannot store the key
 */
record CopyResult(byte[] key, String difference, Version version, boolean isLeftOut) {
    static CopyResult unchanged(byte[] key) {
        return new CopyResult(key, "", Version.NONE, false);
    }

    static CopyResult written(byte[] key, String difference, Version version) {
        return new CopyResult(key, difference, version, false);
    }

    static CopyResult leftOut(byte[] key, String reason) {
        return new CopyResult(key, reason, Version.NONE, true);
    }
}
