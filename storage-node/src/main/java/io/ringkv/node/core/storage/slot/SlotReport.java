package io.ringkv.node.core.storage.slot;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;

import java.util.ArrayList;
import java.util.List;

/**
 * A replica's report on one slot, in a promise or a digest reply: the last term in which it was in sync, its log
 * position in that term, and the digest of its content.
 *
 * @param transferring a slot transfer is partly applied; the position is valid and the digest is not
 * @param suspect the store may lack its newest writes; it is excluded from quorums, and no node fetches from it
 */
public record SlotReport(
        int slot,
        long syncedTerm,
        long position,
        boolean transferring,
        boolean suspect,
        long digest) {
    private static final int BYTES = 2 + 8 + 8 + 1 + 8;

    public Version reached() {
        return new Version(syncedTerm, position);
    }

    public static byte[] encode(List<SlotReport> reports) {
        byte[] block = new byte[reports.size() * BYTES];
        int at = 0;
        for (SlotReport r : reports) {
            block[at] = (byte) (r.slot >>> 8);
            block[at + 1] = (byte) r.slot;
            Bytes.putLong(block, at + 2, r.syncedTerm);
            Bytes.putLong(block, at + 10, r.position);
            block[at + 18] = (byte) ((r.transferring ? 1 : 0) | (r.suspect ? 2 : 0));
            Bytes.putLong(block, at + 19, r.digest);
            at += BYTES;
        }
        return block;
    }

    public static List<SlotReport> decode(byte[] block) {
        if (block.length % BYTES != 0) {
            throw new IllegalArgumentException(
                    "a block of slot reports cannot have " + block.length + " bytes");
        }
        List<SlotReport> reports = new ArrayList<>(block.length / BYTES);
        for (int at = 0; at < block.length; at += BYTES) {
            int slot = (block[at] & 0xff) << 8 | block[at + 1] & 0xff;
            int flags = block[at + 18];
            reports.add(new SlotReport(
                    slot,
                    Bytes.getLong(block, at + 2),
                    Bytes.getLong(block, at + 10),
                    (flags & 1) != 0,
                    (flags & 2) != 0,
                    Bytes.getLong(block, at + 19)));
        }
        return reports;
    }

    /**
     * Whether both replicas have the same content. Equal positions do not prove it, because a disk may have lost a row.
     */
    public boolean sameContentAs(SlotReport other) {
        return !transferring && !other.transferring && digest == other.digest;
    }
}
