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
public record SlotMarks(long floorMs, Version purged) {
    public static final SlotMarks NONE = new SlotMarks(0, Version.NONE);

    public static final int BYTES = 3 * Long.BYTES;

    public SlotMarks withFloor(long newFloorMs) {
        return new SlotMarks(newFloorMs, purged);
    }

    public SlotMarks withPurged(Version mark) {
        return new SlotMarks(floorMs, mark);
    }

    public void encode(byte[] to, int at) {
        Bytes.putLong(to, at, floorMs);
        Bytes.putLong(to, at + 8, purged.term());
        Bytes.putLong(to, at + 16, purged.sequence());
    }

    public static SlotMarks decode(byte[] from, int at) {
        return new SlotMarks(
                Bytes.getLong(from, at),
                new Version(Bytes.getLong(from, at + 8), Bytes.getLong(from, at + 16)));
    }
}
