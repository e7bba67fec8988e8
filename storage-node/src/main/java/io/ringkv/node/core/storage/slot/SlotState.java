package io.ringkv.node.core.storage.slot;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.Varints;

/**
 * The row that persists a slot's state other than its metadata (synced term, position and watermarks). Most numbers are
 * small, so all but the digest are encoded as varints.
 *
 * @param term the last term in which the slot was in sync; the position belongs to it
 * @param digest the slot's digest without the contribution of its watermarks, which are in the metadata
 * @param firstExpiryMs 0 if no value expires
 * @param oldestSessionMs when the oldest session with a stored request id started
 * @param sessionsEndMs 1 ms after the newest of these sessions started; 0 if no request id is stored
 * @param journalRow the number of the first row of the {@link StateJournal} that is newer than this state
 */
record SlotState(
        long term,
        long position,
        long digest,
        long bytes,
        long keys,
        long tombstones,
        long unpurged,
        long firstExpiryMs,
        long ids,
        long oldestSessionMs,
        long sessionsEndMs,
        long pages,
        long garbageLists,
        long flushedKeys,
        long journalRow) {
    private static final int NUMBERS = 14;
    static final int NUMBER_BYTES_MAX = 10;
    static final int BYTES_MAX = Long.BYTES + NUMBERS * NUMBER_BYTES_MAX;

    /** Writes the slot's row to a buffer of {@link #BYTES_MAX} bytes, and returns its length. */
    static int encode(Slot slot, long journalRow, byte[] buffer) {
        SlotCounts counts = slot.counts();
        StoredSessions sessions = slot.storedSessions();
        boolean hasIds = sessions.oldestMs() != Long.MAX_VALUE;
        Bytes.putLong(buffer, 0, slot.digest() - SlotDigest.of(slot.watermarks()));
        int end = Long.BYTES;
        end = Varints.put(buffer, end, slot.syncedTerm());
        end = Varints.put(buffer, end, slot.position());
        end = Varints.put(buffer, end, slot.bytes());
        end = Varints.put(buffer, end, counts.keys());
        end = Varints.put(buffer, end, counts.tombstones());
        end = Varints.put(buffer, end, counts.unpurged());
        end = Varints.put(
                buffer, end, counts.firstExpiryMs() == Long.MAX_VALUE ? 0 : counts.firstExpiryMs());
        end = Varints.put(buffer, end, sessions.ids());
        end = Varints.put(buffer, end, hasIds ? sessions.oldestMs() : 0);
        end = Varints.put(buffer, end, hasIds ? sessions.newestMs() + 1 : 0);
        end = Varints.put(buffer, end, counts.pages());
        end = Varints.put(buffer, end, counts.garbageLists());
        end = Varints.put(buffer, end, counts.flushedKeys());
        return journalRow > 0 ? Varints.put(buffer, end, journalRow) : end;
    }

    static SlotState decode(byte[] row) {
        long[] numbers = new long[NUMBERS];
        int at = Long.BYTES;
        for (int i = 0; i < NUMBERS && at < row.length; i++) {
            numbers[i] = Varints.get(row, at);
            at = Varints.skip(row, at);
        }
        return new SlotState(
                numbers[0],
                numbers[1],
                Bytes.getLong(row, 0),
                numbers[2],
                numbers[3],
                numbers[4],
                numbers[5],
                numbers[6],
                numbers[7],
                numbers[8],
                numbers[9],
                numbers[10],
                numbers[11],
                numbers[12],
                numbers[13]);
    }
}
