package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.model.keys.KeyRange;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.model.request.ScanRequest.Output;
import io.ringkv.node.core.execution.buffer.KeyMerge;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.service.scan.KeyCounts;
import io.ringkv.node.core.storage.rows.ScanCursor;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.redis.command.KeyFilter;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists, counts and flushes the keys of a database for a transaction, with its own writes so far.
 */
final class KeyListing {
    private static final int PAGE_KEYS = 1_000;

    /** All other transactions wait meanwhile, so this one rather starts again after a failover. */
    private static final long TIMEOUT_NANOS = 1_000_000_000L;

    /** If writers still reach new slots after this many counts, a flush locks the empty slots too. */
    private static final int ROUNDS_MAX = 2;

    private final TransactionRun run;
    private final int database;
    private long storedCount = -1;

    KeyListing(TransactionRun run, int database) {
        this.run = run;
        this.database = database;
    }

    private Stream<OperationRows> ownRows() {
        return run.allRows.stream()
                .filter(rows -> Slots.databaseOf(rows.position().slot()) == database);
    }

    private Reply ask(ScanRequest request) {
        return ask(run, database, request);
    }

    static Reply ask(TransactionRun run, int database, ScanRequest request) {
        return run.scan(request.withTimeout(TIMEOUT_NANOS).in(database));
    }

    /** An older primary counts no changes, and its scans would wait for the transaction's locks. */
    private boolean canIsolate() {
        return run.limits.format() >= Formats.SAFE_DEFAULTS;
    }

    private void isolate() {
        if (canIsolate() && !run.hasFlushed(database)) {
            run.listed.add(database);
        }
    }

    /**
     * Locks the slots that have keys until no other slot has one, and flushes them. Returns the number of their stored keys.
     *
     * @param allDatabases only for database 0, whose count includes the others
     */
    long flush(boolean allDatabases) {
        IntPredicate isFlushed = number -> allDatabases || number == database;
        IntPredicate isInDatabases = slot -> isFlushed.test(Slots.databaseOf(slot));
        List<LockedSlot> withKeys;
        Reply count;
        int rounds = 0;
        do {
            if (run.transaction.locksAllSlots || ++rounds > ROUNDS_MAX) {
                IntStream.range(0, Slots.ALL)
                        .filter(isInDatabases)
                        .mapToObj(run.slots::get)
                        .forEach(run.slots::wantLock);
            }
            run.fetchAll();
            count = ask(ScanRequest.of(Verb.COUNT, Output.PACKED));
            withKeys = KeyCounts.slotsOf(count).stream()
                    .filter(isInDatabases)
                    .mapToObj(run.slots::get)
                    .toList();
            withKeys.forEach(run.slots::wantLock);
        } while (run.slots.needsFetch());
        run.flush(isFlushed, withKeys);
        return allDatabases ? KeyCounts.totalOf(count) : count.longField("keys", 0);
    }

    long count() {
        if (run.hasFlushed(database)) {
            return ownRows()
                    .flatMap(rows -> rows.written().stream())
                    .filter(write -> write.row().holdsKey())
                    .count();
        }
        if (storedCount < 0) {
            isolate();
            storedCount = ask(ScanRequest.of(Verb.COUNT, Output.PLAIN)).longField("keys", 0);
        }
        return Math.max(
                0,
                storedCount + ownRows().mapToLong(OperationRows::keyCountChange).sum());
    }

    byte @Nullable [] randomKey() {
        byte[] key = run.hasFlushed(database)
                ? null
                : ask(ScanRequest.of(Verb.COUNT, Output.RANDOM_KEY)).block();
        boolean isDeleted = ownRows()
                .flatMap(rows -> rows.written().stream())
                .anyMatch(write ->
                        Arrays.equals(write.key().bytes(), key) && !write.row().holdsKey());
        return isDeleted ? null : key;
    }

    /** Returns the first stored key after that of a numeric cursor, or else a bound above all keys. */
    byte[] startOfPage(long cursor) {
        Reply page = ask(ScanRequest.of(Verb.SCAN, Output.PACKED)
                .withLimit(1)
                .withCursor(KeyText.NUMERIC_CURSOR_PREFIX + Long.toString(cursor)));
        List<ListedKey> keys = ListedKeys.decode(Objects.requireNonNull(page.block()));
        String next = page.field("cursor");
        boolean hasRestarted = next != null
                && ScanCursor.passOf(Long.parseLong(next.substring(1))) > ScanCursor.passOf(cursor);
        if (!keys.isEmpty() && !hasRestarted) {
            return keys.get(0).key();
        }
        // After a timeout the scan starts again too, because it may repeat keys but not skip any.
        byte[] bound = new byte[next == null ? run.limits.protocol().keyBytesMax() : 0];
        Arrays.fill(bound, (byte) -1);
        return bound;
    }

    /** Passes on the keys that exist, in order, until the action returns false. */
    void forEach(KeyFilter filter, byte[] first, Predicate<byte[]> action) {
        isolate();
        KeyRange range = new KeyRange(first, KeyRange.ofPrefix(filter.prefix()).to());
        Map<byte[], Boolean> exists = new TreeMap<>(Arrays::compareUnsigned);
        ownRows()
                .flatMap(rows -> rows.written().stream())
                .forEach(write -> exists.put(
                        write.key().bytes(),
                        write.row().holdsKey()
                                && (filter.type() == null
                                        || filter.type() == write.row().type())));
        KeyMerge.forEach(
                range,
                exists.keySet(),
                from -> run.hasFlushed(database) ? List.of() : page(filter, range, from),
                key -> !exists.getOrDefault(key, true) || action.test(key));
    }

    private List<byte[]> page(KeyFilter filter, KeyRange range, byte[] from) {
        // The successor of the longest key is no valid argument.
        boolean isSuccessor = from.length > 0 && from[from.length - 1] == 0;
        byte[] first = isSuccessor ? Arrays.copyOf(from, from.length - 1) : from;
        String type = filter.type() == null ? null : filter.type().typeName();
        ScanRequest request = ScanRequest.of(Verb.SCAN, Output.PACKED)
                .with(ScanRequest.Filter.of(filter.pattern(), type).between(first, range.to()))
                .withLimit(PAGE_KEYS)
                .with(canIsolate() ? ScanRequest.Mode.LOCKED : ScanRequest.Mode.PLAIN);
        List<ListedKey> keys = List.of();
        for (String cursor = isSuccessor ? KeyText.of(first) : "";
                cursor != null && keys.isEmpty(); ) {
            Reply page = ask(request.withCursor(cursor));
            keys = ListedKeys.decode(Objects.requireNonNull(page.block()));
            cursor = page.field("cursor");
        }
        return keys.stream().map(ListedKey::key).toList();
    }
}
