package io.ringkv.node.store.log.segment;

import java.io.IOException;
import java.util.Locale;

/** One file of rows. Except for the file itself, only the writer thread uses it. */
public final class Segment {
    private static final int BLOCK_SHIFT = 12;

    /** Covers the segments of a small store. A large one is compacted before its segments get sparse. */
    private static final int COUNTED_BLOCKS = 4_096;

    public final int handle;
    public final int number;
    public final LogFile file;

    /** Is part of each checksum in the file; see {@link Records#salt}. It is 0 unless the file is recycled. */
    public final int salt;

    /** How many stale bytes the file is known to have had when this process recycled it; 0 otherwise. */
    public long recycledBytes;

    /** Whether compaction could not read the file, which is then not recycled. */
    public boolean isDamaged;

    /** The valid length of the file. */
    public long length;

    /** The bytes of the live rows, each of which is the newest row of its key. */
    public long liveBytes;

    /** For each of the first blocks, the number of live rows that start in it. */
    private final short[] liveRows = new short[COUNTED_BLOCKS];

    /** Whether nothing more is written to it. */
    public volatile boolean sealed;

    /**
     * How many saves of the index had started when the last live row was removed, and how many cursors had been opened.
     */
    private int emptied = Integer.MAX_VALUE;

    public long cursorsOpenedBefore;

    /** Whether all of a sealed segment is durable. Only the background thread uses it. */
    public boolean durable;

    /** @param handle stands for the segment in a {@link RowLocation} */
    Segment(int handle, int number, LogFile file, int salt) {
        this.handle = handle;
        this.number = number;
        this.file = file;
        this.salt = salt;
    }

    /** @param sign 1 for a row that becomes live, and -1 for one that dies */
    void countLive(long location, int sign) {
        liveBytes += (long) sign * RowLocation.size(location);
        long block = RowLocation.offset(location) >>> BLOCK_SHIFT;
        if (block < COUNTED_BLOCKS) {
            liveRows[(int) block] += (short) sign;
        }
    }

    /** Returns false if all rows that start in this range are known to be dead, which saves reading them and looking them up. */
    public boolean mayBeLive(long offset, int bytes) {
        for (long block = offset >>> BLOCK_SHIFT;
                block <= offset + bytes - 1 >>> BLOCK_SHIFT;
                block++) {
            if (block >= COUNTED_BLOCKS || liveRows[(int) block] > 0) {
                return true;
            }
        }
        return false;
    }

    /** Frees what follows the valid part of a recycled file. Call this method only if nothing more is written to it. */
    public void dropStaleBytes() throws IOException {
        if (salt != 0) {
            file.truncate(length);
        }
    }

    void emptied(int saves, long cursors) {
        emptied = saves;
        cursorsOpenedBefore = cursors;
    }

    public boolean isEmptied() {
        return emptied < Integer.MAX_VALUE;
    }

    /** Whether this save of the index started after the segment's last live row was removed. */
    public boolean isEmptiedBefore(int save) {
        return emptied < save;
    }

    public static String name(int number) {
        return String.format(Locale.ROOT, "%010d.seg", number);
    }

    /** Returns the number in a segment's name, or 0 if the file is not a segment. */
    public static int numberOf(String name) {
        return name.matches("[0-9]{10}\\.seg") ? Integer.parseInt(name.substring(0, 10)) : 0;
    }
}
