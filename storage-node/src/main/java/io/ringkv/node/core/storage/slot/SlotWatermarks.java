package io.ringkv.node.core.storage.slot;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;

import java.util.Arrays;

/**
 * The watermarks below which a slot needs no request ids, tombstones and keys. They only rise, by records in the slot's
 * log, and are part of the slot's content.
 *
 * @param floorMs the session floor: ids of sessions that started before this time are not recognised; milliseconds
 *     since 1970 (rule I2)
 * @param purged tombstones at or below this version are on all replicas and can be removed (rule D1)
 * @param flushed keys below this version are deleted, even if their rows are still stored
 */
public record SlotWatermarks(long floorMs, Version purged, Version flushed) {
    public static final SlotWatermarks NONE = new SlotWatermarks(0, Version.NONE, Version.NONE);

    /** The encoded size without a flush mark, which is all that formats 1 to 3 know. */
    private static final int BYTES_MIN = 3 * Long.BYTES;

    private static final int BYTES_MAX = 5 * Long.BYTES;

    public static int bytes(boolean hasFlushMark) {
        return hasFlushMark ? BYTES_MAX : BYTES_MIN;
    }

    public boolean hasFlushMark() {
        return !flushed.isNone();
    }

    public SlotWatermarks withFloor(long newFloorMs) {
        return new SlotWatermarks(newFloorMs, purged, flushed);
    }

    public SlotWatermarks withPurged(Version mark) {
        return new SlotWatermarks(floorMs, mark, flushed);
    }

    SlotWatermarks withFlushed(Version mark) {
        return new SlotWatermarks(floorMs, purged, mark);
    }

    public void encode(byte[] to, int at) {
        Bytes.putLong(to, at, floorMs);
        Bytes.putLong(to, at + 8, purged.term());
        Bytes.putLong(to, at + 16, purged.sequence());
        if (hasFlushMark()) {
            Bytes.putLong(to, at + 24, flushed.term());
            Bytes.putLong(to, at + 32, flushed.sequence());
        }
    }

    /** Reads to the end of the array. Watermarks that are missing there were never raised. */
    public static SlotWatermarks decode(byte[] from, int at) {
        byte[] all = Arrays.copyOfRange(from, at, at + BYTES_MAX);
        return new SlotWatermarks(Bytes.getLong(all, 0), versionAt(all, 8), versionAt(all, 24));
    }

    private static Version versionAt(byte[] from, int at) {
        Version version = new Version(Bytes.getLong(from, at), Bytes.getLong(from, at + 8));
        return version.equals(Version.NONE) ? Version.NONE : version;
    }
}
