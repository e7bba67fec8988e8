package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Where and how a request is executed. The last three fields count only on the client's node; a primary uses the header of the forwarded request instead.
 *
 * @param isOrdered whether the request must follow the earlier ones of its connection, whatever their slots are. A primary
 *     executes it at once in the consistency group, or returns it
 * @param reportsLastCommit whether the reply to a read names the last cross-slot transaction of its slot (rule X10)
 * @param followsRedirects whether the client expects a redirect from a node that is not the primary
 * @param epoch that of the client's view, or {@link #NO_EPOCH}
 */
public record Route(
        int database,
        Level level,
        Scope scope,
        boolean isOrdered,
        boolean reportsLastCommit,
        boolean followsRedirects,
        long epoch,
        Timeout timeout) {
    public enum Scope {
        /** The primary of the first key executes the request. */
        SLOT,
        /** The transaction manager executes it. */
        CROSS_SLOT,
        /** The client's node splits a command such as {@code MGET} or {@code DEL}, and sends its parts in steps. */
        SPLIT,
        /** Like {@link #SPLIT}, for a small command or part that is sent at once. */
        PER_PRIMARY,
        /** Like {@link #SLOT}, for a request that has used up a time slice in the consistency group already. */
        BACKGROUND,
        /** The primary of the first key answers a retry from its reply cache, or returns it as a transaction (rule O6). */
        LOOKUP,
        /** Like {@link #CROSS_SLOT}, for a request that has used up a time slice in the consistency group already. */
        CROSS_SLOT_BACKGROUND
    }

    public static final long NO_EPOCH = Long.MAX_VALUE;
    /** By database. Most requests share these. */
    private static final List<Route> PLAIN = IntStream.range(0, Slots.DATABASES)
            .mapToObj(database -> new Route(database, Level.QUORUM, Scope.SLOT, false))
            .toList();

    public static final Route DEFAULT = in(0);

    public Route(int database, Level level, Scope scope, boolean reportsLastCommit) {
        this(database, level, scope, false, reportsLastCommit, false, NO_EPOCH, Timeout.DEFAULT);
    }

    public static Route in(int database) {
        return PLAIN.get(database);
    }

    public Route with(Scope other) {
        return new Route(
                database,
                level,
                other,
                isOrdered,
                reportsLastCommit,
                followsRedirects,
                epoch,
                timeout);
    }

    public Route with(Timeout other) {
        return new Route(
                database,
                level,
                scope,
                isOrdered,
                reportsLastCommit,
                followsRedirects,
                epoch,
                other);
    }

    public Route withOrder(boolean other) {
        return new Route(
                database, level, scope, other, reportsLastCommit, followsRedirects, epoch, timeout);
    }

    public Route withLastCommit() {
        return new Route(database, level, scope, isOrdered, true, followsRedirects, epoch, timeout);
    }

    /** Whether the client finds the primaries by itself, and so also retries by itself. */
    public boolean knowsPlacement() {
        return followsRedirects || epoch != NO_EPOCH;
    }
}
