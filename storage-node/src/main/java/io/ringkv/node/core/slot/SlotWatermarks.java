package io.ringkv.node.core.slot;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;

/**
 * The watermarks below which a slot needs no request ids and no tombstones. They only rise, by records in the slot's
 * log, and are part of the slot's content.
 *
 * @param floorMs the session floor: ids of sessions that started before this time are not recognised; milliseconds
 *     since 1970 (rule I2)
 * @param purged tombstones at or below this version are on all replicas and can be removed (rule D1)
 */
public record SlotWatermarks(long floorMs, Version purged) {
    public static final SlotWatermarks NONE = new SlotWatermarks(0, Version.NONE);

    public static final int BYTES = 3 * Long.BYTES;

    public SlotWatermarks withFloor(long newFloorMs) {
        return new SlotWatermarks(newFloorMs, purged);
    }

    public SlotWatermarks withPurged(Version mark) {
        return new SlotWatermarks(floorMs, mark);
    }

    public void encode(byte[] to, int at) {
        Bytes.putLong(to, at, floorMs);
        Bytes.putLong(to, at + 8, purged.term());
        Bytes.putLong(to, at + 16, purged.sequence());
    }

    public static SlotWatermarks decode(byte[] from, int at) {
        return new SlotWatermarks(
                Bytes.getLong(from, at),
                new Version(Bytes.getLong(from, at + 8), Bytes.getLong(from, at + 16)));
    }
}
