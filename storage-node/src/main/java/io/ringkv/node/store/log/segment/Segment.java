package io.ringkv.node.store.log.segment;

import java.util.Locale;

/** One file of rows. Except for the file itself, only the writer thread uses it. */
public final class Segment {
    public final int handle;
    public final int number;
    public final LogFile file;

    /** The valid length of the file. */
    public long length;

    /** The bytes of the live rows, each of which is the newest row of its key. */
    public long liveBytes;

    /** Whether nothing more is written to it. */
    public volatile boolean sealed;

    /**
     * How many saves of the index had started when the last live row was removed, and how many cursors had been opened.
     */
    private int emptied = Integer.MAX_VALUE;

    public long cursorsOpenedBefore;

    /** Whether the file's directory entry is durable. Only a sync of the log uses it. */
    boolean directorySynced;

    /** Whether all of a sealed segment is durable. Only the background thread uses it. */
    public boolean durable;

    /** @param handle stands for the segment in a {@link RowLocation} */
    Segment(int handle, int number, LogFile file) {
        this.handle = handle;
        this.number = number;
        this.file = file;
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
