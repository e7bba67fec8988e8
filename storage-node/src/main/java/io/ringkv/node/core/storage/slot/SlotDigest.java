package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Version;

import java.util.Arrays;

/**
 * Computes the checksum of a slot. The digest is a sum over (key, version) and the request-id rows. A change therefore
 * needs one subtraction and one addition, in any order and without reading. Different contents have equal digests with
 * a probability of 2^-64.
 */
public final class SlotDigest {
    private static final long ID_ROW_SALT = 0x9E3779B97F4A7C15L;

    private static final long FLOOR_SALT = 0xD1B54A32D192ED03L;

    private static final long PURGE_SALT = 0xABC98388FB8FAC03L;
    private static final long FLUSH_SALT = 0x8CB92BA72F3D8DD7L;

    private SlotDigest() {}

    /** Returns the contribution of a key at a version; 0 if it has no version. */
    public static long of(Key key, Version version) {
        return of(key, version.term(), version.sequence());
    }

    static long of(Key key, long term, long sequence) {
        return term == 0 && sequence == 0
                ? 0
                : mix(key.hash() ^ mix(term) ^ Long.rotateLeft(mix(sequence), 17));
    }

    /** Returns the contribution of a request-id row. It covers the whole row, which has no checksum of its own. */
    public static long of(Key key, StoredRequestId storedId) {
        long id = storedId.id().sessionRandom()
                ^ Long.rotateLeft(storedId.id().number(), 23)
                ^ mix(storedId.id().sessionCreatedMs() + storedId.result().code());
        byte[] reply = storedId.reply();
        long replyHash = reply == null ? 0 : mix(Arrays.hashCode(reply));
        return mix(of(key, storedId.version()) ^ mix(id + ID_ROW_SALT + replyHash));
    }

    /** Returns the contribution of a slot's watermarks; 0 before the first one was raised. */
    public static long of(SlotWatermarks marks) {
        long floor = marks.floorMs() == 0 ? 0 : mix(mix(marks.floorMs()) ^ FLOOR_SALT);
        return floor + ofMark(marks.purged(), PURGE_SALT) + ofMark(marks.flushed(), FLUSH_SALT);
    }

    private static long ofMark(Version mark, long salt) {
        return mark.isNone() ? 0 : mix(mix(mark.term()) + mix(mark.sequence() ^ salt));
    }

    /** The finaliser of SplitMix64 (Steele, Lea, Flood 2014). */
    private static long mix(long x) {
        long z = x + 0x9E3779B97F4A7C15L;
        z = (z ^ z >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return z ^ z >>> 31;
    }
}
