package io.ringkv.node.store.log.segment;

import java.util.Locale;

/**
 * One file of rows. Except for the file itself, only the thread that writes uses it.
 */
public final class Segment {
    public final int handle;
    public final int number;
    public final LogFile file;

    /** How much of the file counts. */
    public long length;

    /** The bytes of the rows that are their keys' newest ones. */
    public long liveBytes;

    /** Whether nothing more is written to it. */
    public volatile boolean sealed;

    /** How many savings of the index had begun when the last row left, and how many cursors had been opened. */
    private int emptied = Integer.MAX_VALUE;

    public long openedBefore;

    /** Whether the file's name is durable. Only a sync of the log uses it. */
    boolean named;

    /** Whether all of a sealed segment is durable. Only the helper uses it. */
    public boolean durable;

    /** @param handle stands for the segment in a {@link Place} */
    Segment(int handle, int number, LogFile file) {
        this.handle = handle;
        this.number = number;
        this.file = file;
    }

    void emptied(int savings, long cursors) {
        emptied = savings;
        openedBefore = cursors;
    }

    public boolean isEmptied() {
        return emptied < Integer.MAX_VALUE;
    }

    /** Whether this saving of the index began after the last row had left. */
    public boolean isEmptiedBefore(int saving) {
        return emptied < saving;
    }

    public static String name(int number) {
        return String.format(Locale.ROOT, "%010d.seg", number);
    }

    /** Returns the number in a segment's name, or 0 if the file is none. */
    public static int numberOf(String name) {
        return name.matches("[0-9]{10}\\.seg") ? Integer.parseInt(name.substring(0, 10)) : 0;
    }
}
