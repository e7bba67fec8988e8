package io.ringkv.model.request;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A request that every primary answers for its own slots: {@code SCAN}, {@code COUNT}, {@code DELETE_ALL} or {@code WAIT_SYNC}.
 *
 * @param replicas the number of replicas that {@code WAIT_SYNC} waits for
 */
public record ScanRequest(
        Verb verb,
        Scope scope,
        Filter filter,
        Page page,
        Output output,
        long replicas,
        Mode mode,
        Header header) {
    /** Stands for a number that the request does not give. */
    public static final long ABSENT = -1;

    /** Limits and timeouts are cut to this, so that sums and deadlines do not overflow. */
    private static final long NUMBER_MAX = Long.MAX_VALUE / 4;

    /** Stands for the option of the same name. All but the first need {@link Formats#SAFE_DEFAULTS}. */
    public enum Mode {
        PLAIN,
        ATOMIC,
        LOCKED,
        NO_SYNC;

        private static Mode of(Request request) {
            if (request.has(Option.ATOMIC)) {
                return ATOMIC;
            }
            return request.has(Option.LOCKED)
                    ? LOCKED
                    : request.has(Option.NO_SYNC) ? NO_SYNC : PLAIN;
        }
    }

    /**
     * The slots that the request covers.
     *
     * @param onlyThisNode whether it covers only those whose primary is the node that receives it
     */
    public record Scope(int database, boolean allDatabases, long slot, boolean onlyThisNode) {
        public static final Scope THIS_NODE = new Scope(0, false, ABSENT, true);
        public static final Scope ALL_DATABASES = new Scope(0, true, ABSENT, false);

        public static Scope ofSlot(long slot) {
            return new Scope(0, false, slot, false);
        }

        public boolean hasSlot() {
            return slot != ABSENT;
        }
    }

    /**
     * @param bounds nothing, a prefix, or the two ends of a range
     * @param pattern as {@link KeyText}
     * @param type the name of a type, or {@code any}
     */
    public record Filter(
            List<byte[]> bounds,
            boolean isRange,
            @Nullable String pattern,
            @Nullable String type) {
        public static Filter of(byte @Nullable [] pattern, @Nullable String type) {
            return new Filter(List.of(), false, pattern == null ? null : KeyText.of(pattern), type);
        }

        /** @param to the key after the last; null for no upper bound */
        public Filter between(byte[] from, byte @Nullable [] to) {
            return new Filter(List.of(from, to == null ? new byte[0] : to), true, pattern, type);
        }
    }

    /** @param cursor as the previous page has returned it; null or empty for the first page */
    public record Page(@Nullable String cursor, long limit, boolean backwards) {
        public long limitOr(long orElse) {
            return limit == ABSENT ? orElse : Math.min(limit, NUMBER_MAX);
        }
    }

    /**
     * @param packed whether the reply has one block for programs, instead of lines
     * @param sample whether a count also returns a random key, and estimates of expiry
     * @param keyOnly whether a sample leaves out these estimates, which take much longer
     * @param noKey whether a sample leaves out the key
     */
    public record Output(
            boolean packed, boolean values, boolean sample, boolean keyOnly, boolean noKey) {
        public static final Output PLAIN = new Output(false, false, false, false, false);
        public static final Output PACKED = new Output(true, false, false, false, false);
        public static final Output RANDOM_KEY = new Output(false, false, true, true, false);

        public boolean hasKey() {
            return sample && !noKey;
        }
    }

    /** @param isForwarded whether this is one primary's part, which it may execute only in this epoch */
    public record Header(
            long timeoutNanos,
            boolean isForwarded,
            long epoch,
            @Nullable String trace) {
        public boolean hasTimeout() {
            return timeoutNanos != ABSENT;
        }

        public long timeoutOr(long orElseNanos) {
            return hasTimeout() ? Math.min(timeoutNanos, NUMBER_MAX) : orElseNanos;
        }
    }

    /** Returns a request for all keys of database 0. */
    public static ScanRequest of(Verb verb, Output output) {
        return new ScanRequest(
                verb,
                new Scope(0, false, ABSENT, false),
                Filter.of(null, null),
                new Page(null, ABSENT, false),
                output,
                0,
                Mode.PLAIN,
                new Header(ABSENT, false, ABSENT, null));
    }

    public static ScanRequest of(Request request) {
        return new ScanRequest(
                request.verb(),
                new Scope(
                        request.database(),
                        request.has(Option.ALL_DATABASES),
                        request.longOption(Option.SLOT, ABSENT),
                        request.has(Option.OWN)),
                new Filter(
                        request.arguments(),
                        request.has(Option.RANGE),
                        request.option(Option.MATCH),
                        request.option(Option.TYPE)),
                new Page(
                        request.option(Option.CURSOR),
                        request.longOption(Option.LIMIT, ABSENT),
                        request.has(Option.REVERSE)),
                new Output(
                        request.has(Option.PACKED),
                        request.has(Option.VALUES),
                        request.has(Option.SAMPLE),
                        request.has(Option.KEY_ONLY),
                        request.has(Option.NO_KEY)),
                request.longOption(Option.COUNT, 0),
                Mode.of(request),
                new Header(
                        request.nanosOption(Option.TIMEOUT, ABSENT),
                        request.has(Option.FORWARDED),
                        request.longOption(Option.EPOCH, ABSENT),
                        request.option(Option.TRACE)));
    }

    public Request.Builder toBuilder() {
        Request.Builder request = Request.builder(verb);
        filter.bounds.forEach(request::argument);
        return new OptionWriter(request)
                .positive(Option.DB, scope.database)
                .flag(Option.OWN, scope.onlyThisNode)
                .flag(Option.PACKED, output.packed)
                .flag(Option.VALUES, output.values)
                .flag(Option.SAMPLE, output.sample)
                .flag(Option.KEY_ONLY, output.keyOnly)
                .flag(Option.NO_KEY, output.noKey)
                .number(Option.SLOT, scope.slot)
                .flag(Option.RANGE, filter.isRange)
                .value(Option.MATCH, filter.pattern)
                .value(Option.CURSOR, page.cursor)
                .number(Option.LIMIT, page.limit)
                .flag(Option.REVERSE, page.backwards)
                .value(Option.TYPE, filter.type)
                .positive(Option.COUNT, replicas)
                .flag(Option.ATOMIC, mode == Mode.ATOMIC)
                .flag(Option.LOCKED, mode == Mode.LOCKED)
                .flag(Option.NO_SYNC, mode == Mode.NO_SYNC)
                .flag(Option.FORWARDED, header.isForwarded)
                .number(Option.EPOCH, header.epoch)
                .value(
                        Option.TIMEOUT,
                        header.hasTimeout()
                                ? Math.max(1, header.timeoutNanos / 1_000_000) + "ms"
                                : null)
                .flag(Option.ALL_DATABASES, scope.allDatabases)
                .value(Option.TRACE, header.trace)
                .builder();
    }

    public int database() {
        return scope.database;
    }

    /** Returns a scan for the first key that this count covers. */
    public ScanRequest forFirstKey() {
        return new ScanRequest(
                Verb.SCAN,
                scope,
                filter,
                new Page(null, 1, false),
                Output.PACKED,
                0,
                Mode.PLAIN,
                header);
    }

    /** Returns this request for one database. */
    public ScanRequest in(int database) {
        return with(new Scope(database, false, scope.slot, scope.onlyThisNode));
    }

    public ScanRequest with(Scope other) {
        return new ScanRequest(verb, other, filter, page, output, replicas, mode, header);
    }

    public ScanRequest with(Filter other) {
        return new ScanRequest(verb, scope, other, page, output, replicas, mode, header);
    }

    public ScanRequest with(Mode other) {
        return new ScanRequest(verb, scope, filter, page, output, replicas, other, header);
    }

    private ScanRequest with(Page other) {
        return new ScanRequest(verb, scope, filter, other, output, replicas, mode, header);
    }

    private ScanRequest with(Header other) {
        return new ScanRequest(verb, scope, filter, page, output, replicas, mode, other);
    }

    public ScanRequest withReplicas(long count) {
        return new ScanRequest(verb, scope, filter, page, output, count, mode, header);
    }

    public ScanRequest withCursor(String cursor) {
        return with(new Page(cursor, page.limit, page.backwards));
    }

    public ScanRequest withLimit(long keys) {
        return with(new Page(page.cursor, keys, page.backwards));
    }

    public ScanRequest withTimeout(long nanos) {
        return with(new Header(nanos, header.isForwarded, header.epoch, header.trace));
    }

    /** Returns the part that each primary gets. */
    public ScanRequest forwarded(long epoch, long nanosLeft) {
        return with(new Header(Math.max(0, nanosLeft), true, epoch, header.trace));
    }
}
