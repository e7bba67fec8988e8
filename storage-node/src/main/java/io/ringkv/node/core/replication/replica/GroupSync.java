package io.ringkv.node.core.replication.replica;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import java.util.Locale;

/** The modes of {@code SYNC_GROUP}, which the primary of the consistency group sends. Each names a position of the group. */
public enum GroupSync {
    /** Asks for the {@code RecentRecords} after the position. */
    FETCH,
    /** Starts a catch-up, and asks for a report. The term has started from the position. */
    BEGIN,
    /** Has the records after the position, and asks for a report. */
    REPLAY,
    /** Ends a catch-up at the primary's position. */
    END;

    public Request.Builder request(long term, Version position) {
        return Request.builder(Verb.SYNC_GROUP)
                .option(Option.MODE, name().toLowerCase(Locale.ROOT))
                .option(Option.TERM, term)
                .option(Option.VERSION, position.toString());
    }

    /** Throws IllegalArgumentException if the request has no such mode. */
    public static GroupSync of(Request request) {
        return valueOf(String.valueOf(request.option(Option.MODE)).toUpperCase(Locale.ROOT));
    }
}
