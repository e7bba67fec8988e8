package io.ringkv.model.memory;

import java.util.Locale;

/** What memory is reserved for. */
public enum Purpose {
    CONNECTIONS(4, "open connections"),
    INPUT(4, "incomplete requests and open transactions"),
    REQUESTS(4, "requests in flight"),
    COMMANDS(7, "large commands, scripts and transactions"),
    SCANS(3, "scans"),
    REPLIES(4, "replies that wait for replicas"),
    REPLY_CACHE(2, "replies kept for retries"),
    OUTPUT(6, "unread replies"),
    MESSAGES(2, "messages that wait for other nodes"),
    UNREAD_MESSAGES(4, "unread messages"),
    SUBSCRIPTIONS(2, "subscriptions"),
    BLOCKED_CLIENTS(2, "blocked clients"),
    TRACKED_KEYS(1, "tracked keys"),
    EXPIRIES(1, "queued expiries"),
    CHANGE_FEEDS(2, "change feeds"),
    SCRIPTS(1, "cached scripts"),
    REPLICATION(4, "replication"),
    ROW_CACHE(3, "cached rows"),
    LOG_TAIL(1, "recently changed keys"),
    DELTAS(1, "page deltas"),
    INDEXES(2, "changes of search indexes"),
    SEARCHES(4, "searches and their cursors");

    private final int eighths;
    private final String description;
    private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

    Purpose(int eighths, String description) {
        this.eighths = eighths;
        this.description = description;
    }

    /** Returns how much this purpose may take of the memory that is available to it. */
    long shareOf(long availableBytes) {
        return availableBytes / 8 * eighths;
    }

    /** Returns the name in statistics and metrics. */
    public String label() {
        return label;
    }

    public String description() {
        return description;
    }
}
